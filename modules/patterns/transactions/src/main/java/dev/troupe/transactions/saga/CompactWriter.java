package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes the values of {@link EventFormat} and {@link SagaFormat}, after one byte for the format's
 * version. A text that occurred before is written as its number, and a time as its distance from
 * the previous one.
 */
final class CompactWriter {
  static final int VERSION = 1;

  private final Map<String, Integer> texts = new LinkedHashMap<>();
  private byte[] bytes = new byte[256];
  private int size;
  private Instant last = Instant.EPOCH;

  CompactWriter() {
    number(VERSION);
  }

  /** Seven bits per byte, the lowest first. */
  CompactWriter number(long value) {
    reserve(10);
    long rest = value;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      bytes[size++] = (byte) (rest | 0x80);
    }
    bytes[size++] = (byte) rest;
    return this;
  }

  /** The sign is the lowest bit. */
  private CompactWriter signed(long value) {
    return number((value << 1) ^ (value >> 63));
  }

  CompactWriter flag(boolean value) {
    return number(value ? 1 : 0);
  }

  /**
   * An odd number refers to an earlier text. An even one is twice the length of the UTF-8 that
   * follows.
   */
  CompactWriter text(String value) {
    Integer earlier = texts.putIfAbsent(value, texts.size());
    if (earlier != null) {
      return number(2L * earlier + 1);
    }
    byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
    number(2L * utf8.length).reserve(utf8.length);
    System.arraycopy(utf8, 0, bytes, size, utf8.length);
    size += utf8.length;
    return this;
  }

  CompactWriter time(Instant value) {
    signed(value.getEpochSecond() - last.getEpochSecond())
        .signed((long) value.getNano() - last.getNano());
    last = value;
    return this;
  }

  CompactWriter key(RequestKey value) {
    return text(value.client()).number(value.sequence());
  }

  CompactWriter facts(Facts value) {
    return list(value.entries().entrySet(), it -> text(it.getKey()).text(it.getValue()));
  }

  <T> CompactWriter optional(Optional<T> value, Consumer<T> write) {
    flag(value.isPresent());
    value.ifPresent(write);
    return this;
  }

  <T> CompactWriter list(Collection<T> values, Consumer<T> write) {
    number(values.size());
    values.forEach(write);
    return this;
  }

  /** Omits the request's data if that is the saga's. */
  CompactWriter request(Request value, Facts sagaData) {
    return key(value.key())
        .text(value.participant())
        .text(value.what())
        .optional(
            Optional.of(value.facts()).filter(it -> it.entries().isEmpty() || !it.equals(sagaData)),
            this::facts);
  }

  int size() {
    return size;
  }

  byte[] toArray() {
    return Arrays.copyOf(bytes, size);
  }

  private void reserve(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * (size + more));
    }
  }
}
