package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.text.Texts;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data of a saga, a request or a reply: an immutable map of strings.
 *
 * @param entries at most {@link #MOST_ENTRIES}, with at most {@link #MOST_BYTES} bytes of UTF-8 in
 *     all names and values together. Version 0.5 reads at most 4,096 bytes
 */
public record Facts(SortedMap<String, String> entries) implements Wire {

  public static final int MOST_ENTRIES = 64;
  public static final int MOST_BYTES = 64 << 10;

  /** No entries. */
  public static final Facts NONE = new Facts(new TreeMap<>());

  /**
   * @throws IllegalArgumentException if a limit is exceeded, a name is blank, a value is null, or a
   *     string contains an unpaired surrogate
   */
  public Facts {
    var copy = new TreeMap<>(entries);
    int bytes = 0;
    for (var entry : copy.entrySet()) {
      if (entry.getKey().isBlank() || entry.getValue() == null) {
        throw new IllegalArgumentException(
            "facts: '%s' = %s: use a name that is not blank, and a value that is not null"
                .formatted(entry.getKey(), entry.getValue()));
      }
      Texts.whole("facts: a name", entry.getKey());
      Texts.whole(entry.getKey(), entry.getValue());
      bytes += utf8(entry.getKey()) + utf8(entry.getValue());
    }
    if (copy.size() > MOST_ENTRIES || bytes > MOST_BYTES) {
      throw new IllegalArgumentException(
          "facts: %d entries of %d bytes: use at most %d of %d bytes, and pass larger data by its id"
              .formatted(copy.size(), bytes, MOST_ENTRIES, MOST_BYTES));
    }
    entries = Collections.unmodifiableSortedMap(copy);
  }

  /** Returns a single entry. */
  public static Facts of(String name, String text) {
    return NONE.with(name, text);
  }

  /** Returns a single entry with a number. */
  public static Facts of(String name, long number) {
    return NONE.with(name, number);
  }

  /** Returns a copy in which this entry is added or replaced. */
  public Facts with(String name, String text) {
    var more = new TreeMap<>(entries);
    more.put(name, text);
    return new Facts(more);
  }

  /** Returns a copy in which this entry is added or replaced by a number. */
  public Facts with(String name, long number) {
    return with(name, Long.toString(number));
  }

  public boolean has(String name) {
    return entries.containsKey(name);
  }

  public Optional<String> find(String name) {
    return Optional.ofNullable(entries.get(name));
  }

  /**
   * Returns the value of an entry.
   *
   * @throws IllegalArgumentException if it is missing
   */
  public String text(String name) {
    return find(name)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "facts have no '%s'; there are %s".formatted(name, entries.keySet())));
  }

  /**
   * Returns the value of an entry as an integer.
   *
   * @throws IllegalArgumentException if it is missing or not an integer
   */
  public long number(String name) {
    String text = text(name);
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "facts: '%s' = '%s' is not an integer".formatted(name, text), e);
    }
  }

  int bytes() {
    int bytes = 0;
    for (var entry : entries.entrySet()) {
      bytes += utf8(entry.getKey()) + utf8(entry.getValue());
    }
    return bytes;
  }

  static int utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
