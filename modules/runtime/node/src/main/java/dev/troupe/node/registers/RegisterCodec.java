package dev.troupe.node.registers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.consensus.state.StateForm;
import dev.troupe.node.registers.Register.All;
import dev.troupe.node.registers.Register.Command;
import dev.troupe.node.registers.Register.CompareAndSet;
import dev.troupe.node.registers.Register.Delete;
import dev.troupe.node.registers.Register.Different;
import dev.troupe.node.registers.Register.Done;
import dev.troupe.node.registers.Register.Fenced;
import dev.troupe.node.registers.Register.Get;
import dev.troupe.node.registers.Register.Put;
import dev.troupe.node.registers.Register.Refused;
import dev.troupe.node.registers.Register.Stale;
import dev.troupe.node.registers.Register.Value;
import dev.troupe.text.Texts;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The binary codec of the registers. Format 1 is the version, the record type and the record's
 * fields. A string is its length in bytes followed by UTF-8. A length is a varint: seven bits per
 * byte, least significant first, with the high bit set on all bytes but the last.
 */
public final class RegisterCodec implements StateForm<Registers> {

  private static final int VERSION = 1;

  @Override
  public byte[] bytes(Object message) {
    var fields =
        switch (message) {
          case Put(String key, String value) -> new Fields(1).text(key).text(value);
          case CompareAndSet(String key, var expect, String value) ->
              new Fields(2).text(key).some(expect).text(value);
          case Delete(String key) -> new Fields(3).text(key);
          case Done done -> new Fields(4);
          case Different(var value) -> new Fields(5).some(value);
          case Refused(String reason) -> new Fields(6).text(reason);
          case Get(String key) -> new Fields(7).text(key);
          case Value(var value) -> new Fields(8).some(value);
          case All(var values, var tokens) when tokens.isEmpty() -> new Fields(9).all(values);
          case Fenced(long token, Command command) ->
              new Fields(10).number(token).rest(bytes(command));
          case Stale(long highest) -> new Fields(11).number(highest);
          case All(var values, var tokens) -> new Fields(12).all(values).tokens(tokens);
          default -> throw new IllegalArgumentException(message + " is not a register message");
        };
    return fields.toByteArray();
  }

  private static Object record(int number, ByteBuffer from) {
    return switch (number) {
      case 1 -> new Put(text(from), text(from));
      case 2 -> new CompareAndSet(text(from), some(from), text(from));
      case 3 -> new Delete(text(from));
      case 4 -> new Done();
      case 5 -> new Different(some(from));
      case 6 -> new Refused(text(from));
      case 7 -> new Get(text(from));
      case 8 -> new Value(some(from));
      case 9 -> new All(all(from), new TreeMap<>());
      case 10 -> new Fenced(from.getLong(), command(from));
      case 11 -> new Stale(from.getLong());
      case 12 -> new All(all(from), tokens(from));
      default ->
          throw new IllegalArgumentException(
              "unknown record type %d in format %d: use the build that wrote it"
                  .formatted(number, VERSION));
    };
  }

  private static Object record(ByteBuffer from) {
    int version = from.get();
    if (version != VERSION) {
      throw new IllegalArgumentException(
          "registers of format %d, this build reads %d: use the build that wrote them"
              .formatted(version, VERSION));
    }
    return record(from.get(), from);
  }

  /** Reads the command inside a {@code Fenced}, which must not be another {@code Fenced}. */
  private static Command command(ByteBuffer from) {
    if (record(from) instanceof Command command && !(command instanceof Fenced)) {
      return command;
    }
    throw new IllegalArgumentException(
        "malformed register message: the fencing token is not followed by an unfenced command");
  }

  @Override
  public Object message(byte[] bytes) {
    var from = ByteBuffer.wrap(bytes);
    try {
      Object message = record(from);
      if (from.hasRemaining()) {
        throw new IllegalArgumentException(
            "malformed register message: %d trailing bytes".formatted(from.remaining()));
      }
      return message;
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException(
          "malformed register message: truncated after %d bytes".formatted(bytes.length), e);
    }
  }

  private static final class Fields extends ByteArrayOutputStream {

    Fields(int record) {
      write(VERSION);
      write(record);
    }

    Fields text(String text) {
      byte[] bytes = Texts.whole("a register's text", text).getBytes(UTF_8);
      length(bytes.length);
      writeBytes(bytes);
      return this;
    }

    Fields number(long number) {
      writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
      return this;
    }

    Fields rest(byte[] bytes) {
      writeBytes(bytes);
      return this;
    }

    Fields tokens(SortedMap<String, Long> tokens) {
      length(tokens.size());
      tokens.forEach((key, token) -> text(key).number(token));
      return this;
    }

    Fields some(Optional<String> text) {
      write(text.isPresent() ? 1 : 0);
      text.ifPresent(this::text);
      return this;
    }

    Fields all(SortedMap<String, String> texts) {
      length(texts.size());
      texts.forEach((key, value) -> text(key).text(value));
      return this;
    }

    private void length(int length) {
      int left = length;
      while (left > 127) {
        write(left & 127 | 128);
        left >>>= 7;
      }
      write(left);
    }
  }

  private static String text(ByteBuffer from) {
    int length = length(from);
    if (length < 0 || length > from.remaining()) {
      throw new IllegalArgumentException(
          "malformed register message: a string has the length %d, but only %d bytes remain"
              .formatted(length, from.remaining()));
    }
    byte[] text = new byte[length];
    from.get(text);
    return new String(text, UTF_8);
  }

  private static Optional<String> some(ByteBuffer from) {
    return from.get() == 0 ? Optional.empty() : Optional.of(text(from));
  }

  private static SortedMap<String, String> all(ByteBuffer from) {
    var all = new TreeMap<String, String>();
    for (int left = length(from); left > 0; left--) {
      all.put(text(from), text(from));
    }
    return all;
  }

  private static SortedMap<String, Long> tokens(ByteBuffer from) {
    var tokens = new TreeMap<String, Long>();
    for (int left = length(from); left > 0; left--) {
      tokens.put(text(from), from.getLong());
    }
    return tokens;
  }

  private static int length(ByteBuffer from) {
    int length = 0;
    int shift = 0;
    int next;
    do {
      next = from.get() & 255;
      length |= (next & 127) << shift;
      shift += 7;
    } while (next > 127 && shift < 35);
    return length;
  }
}
