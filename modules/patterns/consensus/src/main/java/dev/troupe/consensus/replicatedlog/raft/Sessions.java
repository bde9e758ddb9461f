package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Entry.Command;
import dev.troupe.core.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Client sessions and the cached replies to their commands (thesis §6.3). Only committed entries
 * change them, so every member evicts the same things at the same index. A command whose record or
 * reply was evicted is rejected, never applied again.
 *
 * <p>Sessions are evicted least recently used first, and records oldest first. Half of the limit in
 * bytes is for the records, at a fixed size each, and half for the replies. A reply that is evicted
 * for its size leaves its record behind. Whether a command is applied therefore never depends on
 * the length of a reply, which may differ between builds.
 *
 * <p>A record holds the fingerprint of its command, to tell a retry from another command with the
 * same sequence number. Neither is applied, so members also agree while some of them have records
 * without fingerprints, from a snapshot in format 1.
 *
 * <p>Unlike {@code dev.troupe.core.idempotent.Sessions}, the log assigns the session ids here, so
 * an unknown id is always that of an expired session.
 */
final class Sessions {

  /** What is known about a command. */
  sealed interface Lookup {}

  record Unseen() implements Lookup {}

  /** The command was first applied at that index. */
  record Done(long index, Bytes answer) implements Lookup, Machine.Outcome {}

  /** Another command with this sequence number was applied at that index. */
  record Taken(long index) implements Lookup, Machine.Outcome {}

  record Expired() implements Lookup, Machine.Outcome {}

  /** A missing fingerprint: any command counts as a retry. */
  private static final long UNKNOWN = 0;

  /** The stored length of an evicted reply. */
  private static final int EVICTED = -1;

  /** The estimated heap of one record with its map entries. Members must agree on it. */
  private static final int RECORD_BYTES = 256;

  /** The record of an applied command. */
  private static final class Applied {
    final Session session;
    final long sequence;
    final long fingerprint;
    final long index;

    /** Null once it is evicted. */
    Bytes reply;

    Applied(Session session, long sequence, long fingerprint, long index, Bytes reply) {
      this.session = session;
      this.sequence = sequence;
      this.fingerprint = fingerprint;
      this.index = index;
      this.reply = reply;
    }
  }

  private static final class Session {
    /** The highest sequence number whose record was evicted. */
    long floor;

    final TreeMap<Long, Applied> bySequence = new TreeMap<>();
  }

  private int maxSessions;
  private int answersEach;
  private long maxBytes = Long.MAX_VALUE;

  /** By id, the least recently used first. */
  private final Map<Long, Session> sessions = new LinkedHashMap<>();

  /** The records of all sessions, by log index. */
  private final TreeMap<Long, Applied> byIndex = new TreeMap<>();

  private long replyBytes;

  /** No record up to this index has a reply. */
  private long evictedUpTo;

  /**
   * @param answersEach the number of records kept for each session
   */
  Sessions(int maxSessions, int answersEach) {
    this.maxSessions = maxSessions;
    this.answersEach = answersEach;
  }

  /** Sets new limits, and evicts what exceeds them. */
  void limit(int newMaxSessions, int newAnswersEach, long newMaxBytes) {
    maxSessions = newMaxSessions;
    answersEach = newAnswersEach;
    maxBytes = newMaxBytes;
    evictSessions();
    sessions.values().forEach(this::evictRecords);
    evictBytes();
  }

  /** Opens a session, which may evict another. */
  void open(long id) {
    sessions.put(id, new Session());
    evictSessions();
  }

  private void evictSessions() {
    Iterator<Session> eldest = sessions.values().iterator();
    while (sessions.size() > maxSessions) {
      List.copyOf(eldest.next().bySequence.values()).forEach(this::evict);
      eldest.remove();
    }
  }

  private void evictRecords(Session session) {
    while (session.bySequence.size() > answersEach) {
      evict(session.bySequence.firstEntry().getValue());
    }
  }

  private void evictBytes() {
    while (byIndex.size() > maxBytes / 2 / RECORD_BYTES) {
      evict(byIndex.firstEntry().getValue());
    }
    while (replyBytes > maxBytes / 2) {
      Applied oldest = byIndex.higherEntry(evictedUpTo).getValue();
      evictReply(oldest);
      evictedUpTo = oldest.index;
    }
  }

  private void evict(Applied applied) {
    evictReply(applied);
    byIndex.remove(applied.index);
    applied.session.bySequence.remove(applied.sequence);
    applied.session.floor = Math.max(applied.session.floor, applied.sequence);
  }

  private void evictReply(Applied applied) {
    replyBytes -= applied.reply == null ? 0 : applied.reply.length();
    applied.reply = null;
  }

  private void add(Applied applied) {
    applied.session.bySequence.put(applied.sequence, applied);
    byIndex.put(applied.index, applied);
    replyBytes += applied.reply == null ? 0 : applied.reply.length();
  }

  /** Looks a command up without marking its session as used. */
  Lookup peek(Command command) {
    Session session = sessions.get(command.session());
    if (session == null) {
      return new Expired();
    }
    Applied first = session.bySequence.get(command.sequence());
    if (first == null) {
      return command.sequence() <= session.floor ? new Expired() : new Unseen();
    }
    if (first.fingerprint != UNKNOWN && first.fingerprint != fingerprint(command)) {
      return new Taken(first.index);
    }
    return first.reply == null ? new Expired() : new Done(first.index, first.reply);
  }

  /** Looks a command up, and marks its session as the most recently used. */
  Lookup find(Command command) {
    Session session = sessions.remove(command.session());
    if (session != null) {
      sessions.put(command.session(), session);
    }
    return peek(command);
  }

  void answered(Command command, Done done) {
    Session session = sessions.get(command.session());
    add(
        new Applied(
            session, command.sequence(), fingerprint(command), done.index(), done.answer()));
    evictRecords(session);
    evictBytes();
  }

  private static long fingerprint(Command command) {
    return ByteBuffer.wrap(command.bytes().sha256()).getLong();
  }

  void write(DataOutputStream out) throws IOException {
    out.writeInt(sessions.size());
    for (var entry : sessions.entrySet()) {
      out.writeLong(entry.getKey());
      out.writeLong(entry.getValue().floor);
      out.writeInt(entry.getValue().bySequence.size());
      for (Applied applied : entry.getValue().bySequence.values()) {
        out.writeLong(applied.sequence);
        out.writeLong(applied.fingerprint);
        out.writeLong(applied.index);
        if (applied.reply == null) {
          out.writeInt(EVICTED);
        } else {
          out.writeInt(applied.reply.length());
          out.write(applied.reply.array());
        }
      }
    }
  }

  /**
   * Replaces all sessions by those in a snapshot.
   *
   * @param fingerprints false for format 1, which has none
   */
  void read(DataInputStream in, boolean fingerprints) throws IOException {
    sessions.clear();
    byIndex.clear();
    replyBytes = 0;
    evictedUpTo = 0;
    for (int count = in.readInt(); count > 0; count--) {
      var session = new Session();
      sessions.put(in.readLong(), session);
      session.floor = in.readLong();
      for (int records = in.readInt(); records > 0; records--) {
        long sequence = in.readLong();
        long fingerprint = fingerprints ? in.readLong() : UNKNOWN;
        long index = in.readLong();
        int length = in.readInt();
        Bytes reply = length == EVICTED ? null : new Bytes(in.readNBytes(length));
        add(new Applied(session, sequence, fingerprint, index, reply));
      }
    }
  }
}
