package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.BeanProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entry of a map or an element of a collection. Successive containers share it. */
final class CachedElement {
  /** The key of an entry, or the element of a collection. */
  final @Nullable Object key;

  /** Null in a collection. */
  final @Nullable Object value;

  /** The large maps and collections within this element. */
  final List<CachedContainer> containers;

  /** The property whose serializer was seen to write exactly its JSON. Null until then. */
  @Nullable BeanProperty writtenBy;

  private final MutationCheck check;

  CachedElement(@Nullable Object key, @Nullable Object value, List<CachedContainer> containers) {
    this.key = key;
    this.value = value;
    this.containers = containers;
    this.check = MutationCheck.of(key, value);
  }

  /** Whether a successor could use this element, or a part of it. */
  boolean isReusable() {
    return check != MutationCheck.UNKNOWN || !containers.isEmpty();
  }

  /** Whether the key and the value are still as they were parsed. */
  boolean isUnmodified() {
    return check.passes();
  }
}
