package dev.troupe.replication.session;

import dev.troupe.core.Bytes;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.GetAfter;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.replication.store.Store.PutAfter;
import dev.troupe.replication.store.Store.PutReply;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.VersionVector;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What a client has read and written of its most recently used keys. Build each request with {@link
 * #get}, {@link #put} or {@link #delete}, and continue with the session that {@link #after} returns
 * for the reply. Immutable.
 */
public final class Session {

  /** A session that has not read or written anything. */
  public static final Session NEW = new Session(List.of());

  /**
   * What the session has seen of one key.
   *
   * @param read the joined contexts of all its reads
   * @param written its last write, unless a read has covered that since
   */
  private record Known(String key, VersionVector read, Optional<Dot> written) {

    private VersionVector all() {
      return written
          .map(dot -> read.covers(dot) ? read : read.join(VersionVector.EMPTY.with(dot)))
          .orElse(read);
    }
  }

  private static final int MAX_BYTES = 2048;

  /** The most recently used key is last. */
  private final List<Known> keys;

  private Session(List<Known> keys) {
    this.keys = keys;
  }

  private Known known(String key) {
    return keys.stream()
        .filter(known -> known.key().equals(key))
        .findFirst()
        .orElse(new Known(key, VersionVector.EMPTY, Optional.empty()));
  }

  /** Returns a request that reads the key. */
  public Store.Command get(String key, Level level, ActorRef<GetReply> replyTo) {
    return new GetAfter(key, known(key).all(), level, replyTo);
  }

  /** Returns a request that replaces what the session has read and written of the key. */
  public Store.Command put(String key, Bytes value, Level level, ActorRef<PutReply> replyTo) {
    return write(key, Optional.of(value), level, replyTo);
  }

  /** Returns a request that deletes what the session has read and written of the key. */
  public Store.Command delete(String key, Level level, ActorRef<PutReply> replyTo) {
    return write(key, Optional.empty(), level, replyTo);
  }

  private Store.Command write(
      String key, Optional<Bytes> value, Level level, ActorRef<PutReply> replyTo) {
    var known = known(key);
    if (known.written().isPresent()) {
      var written = known.written().get();
      return new PutAfter(key, value, known.read(), written, level, replyTo);
    }
    return value.isPresent()
        ? new Store.Put(key, value.get(), known.read(), level, replyTo)
        : new Store.Delete(key, known.read(), level, replyTo);
  }

  /**
   * Returns the session after this reply. Replies may be passed in any order, but keep at most one
   * write per key in flight: of two concurrent writes, the session remembers only one.
   */
  public Session after(Store.Reply reply) {
    return switch (reply) {
      case Found(var key, var siblings, var replicas) -> {
        var known = known(key);
        var read = known.read().join(siblings.context());
        yield with(new Known(key, read, known.written().filter(dot -> !read.covers(dot))));
      }
      case Written(var key, var dot, var replicas) ->
          with(new Known(key, known(key).read(), Optional.of(dot)));
      default -> this;
    };
  }

  private Session with(Known latest) {
    var all = new ArrayList<>(keys);
    all.removeIf(known -> known.key().equals(latest.key()));
    all.add(latest);
    while (all.size() > 1 && bytes(all).length > MAX_BYTES) {
      all.removeFirst();
    }
    return new Session(all);
  }

  /**
   * Returns a text for a cookie or a URL, made of letters, digits, {@code -} and {@code _}. {@link
   * #parse} reads it.
   */
  public String text() {
    return keys.isEmpty()
        ? ""
        : Base64.getUrlEncoder().withoutPadding().encodeToString(bytes(keys));
  }

  /** Encodes three strings for each key, followed by a checksum. */
  private static byte[] bytes(List<Known> keys) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      for (Known known : keys) {
        out.writeUTF(known.key());
        out.writeUTF(known.read().text());
        out.writeUTF(known.written().map(Dot::toString).orElse(""));
      }
      out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static int checksum(byte[] bytes, int length) {
    var checksum = new CRC32C();
    checksum.update(bytes, 0, length);
    return (int) checksum.getValue();
  }

  /**
   * Parses the result of {@link #text}. The empty string gives {@link #NEW}.
   *
   * @throws IllegalArgumentException if the text is malformed or its checksum is wrong
   */
  public static Session parse(String text) {
    if (text.isEmpty()) {
      return NEW;
    }
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(text);
      int end = bytes.length - Integer.BYTES;
      var in = new DataInputStream(new ByteArrayInputStream(bytes));
      var keys = new ArrayList<Known>();
      while (in.available() > Integer.BYTES) {
        String key = in.readUTF();
        var read = VersionVector.parse(in.readUTF());
        var written = VersionVector.parse(in.readUTF()).counters().entrySet().stream().findFirst();
        keys.add(new Known(key, read, written.map(it -> new Dot(it.getKey(), it.getValue()))));
      }
      if (end > 0 && in.readInt() == checksum(bytes, end)) {
        return new Session(keys);
      }
    } catch (IOException | IllegalArgumentException e) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        "Invalid session '%s'. Pass the session of the last response unchanged, or an empty one."
            .formatted(text.length() > 40 ? text.substring(0, 40) + "..." : text));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Session session && session.keys.equals(keys);
  }

  @Override
  public int hashCode() {
    return keys.hashCode();
  }

  @Override
  public String toString() {
    return keys.toString();
  }
}
