package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.journal.store.ByteSink;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Reads what a {@link CompactWriter} wrote. Other bytes cause a {@link RuntimeException}. */
final class CompactReader {
  private final byte[] bytes;
  private final ByteBuffer from;
  private final List<String> texts = new ArrayList<>();
  private Instant last = Instant.EPOCH;

  CompactReader(byte[] bytes) {
    this.bytes = bytes;
    this.from = ByteBuffer.wrap(bytes);
    long version = number();
    if (version != CompactWriter.VERSION) {
      throw new IllegalStateException(
          "A saga is stored in format %d, but this build reads %d: use the build that wrote it"
              .formatted(version, CompactWriter.VERSION));
    }
  }

  boolean hasMore() {
    return from.hasRemaining();
  }

  long number() {
    return ByteSink.varLong(from);
  }

  int integer() {
    return Math.toIntExact(number());
  }

  private long signed() {
    long value = number();
    return (value >>> 1) ^ -(value & 1);
  }

  boolean flag() {
    return number() != 0;
  }

  String text() {
    int head = integer();
    if (head % 2 != 0) {
      return texts.get(head / 2);
    }
    texts.add(new String(bytes, from.position(), head / 2, StandardCharsets.UTF_8));
    from.position(from.position() + head / 2);
    return texts.getLast();
  }

  Instant time() {
    last = last.plusSeconds(signed()).plusNanos(signed());
    return last;
  }

  RequestKey key() {
    return new RequestKey(text(), number());
  }

  Facts facts() {
    var entries = new TreeMap<String, String>();
    for (int left = integer(); left > 0; left--) {
      entries.put(text(), text());
    }
    return entries.isEmpty() ? Facts.NONE : new Facts(entries);
  }

  <T> Optional<T> optional(Supplier<T> read) {
    return flag() ? Optional.of(read.get()) : Optional.empty();
  }

  <T> List<T> list(Supplier<T> read) {
    var values = new ArrayList<T>();
    for (int left = integer(); left > 0; left--) {
      values.add(read.get());
    }
    return List.copyOf(values);
  }

  Request request(Facts sagaData) {
    return new Request(key(), text(), text(), optional(this::facts).orElse(sagaData));
  }
}
