package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the copy of each element of a set, or of each key of a map. It is usually the next in
 * order. Otherwise it is the equal one or, for a class without {@code equals}, has the same JSON.
 *
 * @param <E> a copy, or the entry that has it as its key
 */
final class Counterparts<E> {
  private final ObjectMapper mapper;
  private final Collection<? extends E> copies;
  private final Function<E, Object> keyOf;
  private final Iterator<? extends E> inOrder;
  private final Map<Object, E> byKey = new LinkedHashMap<>();
  private final Map<Object, E> byJson = new LinkedHashMap<>();

  Counterparts(ObjectMapper mapper, Collection<? extends E> copies, Function<E, Object> keyOf) {
    this.mapper = mapper;
    this.copies = copies;
    this.keyOf = keyOf;
    this.inOrder = copies.iterator();
  }

  /** Returns null if there is none. Call it once for each original, in order. */
  @Nullable E of(Object original) {
    E next = inOrder.hasNext() ? inOrder.next() : null;
    if (next != null && Objects.equals(original, keyOf.apply(next))) {
      return next;
    }
    E equal = find(byKey, it -> it, original);
    return equal != null ? equal : find(byJson, this::json, original);
  }

  private @Nullable E find(Map<Object, E> index, Function<Object, Object> form, Object original) {
    if (index.isEmpty()) {
      copies.forEach(it -> index.put(form.apply(keyOf.apply(it)), it));
    }
    return index.get(form.apply(original));
  }

  private String json(Object value) {
    try {
      return mapper.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }
}
