package dev.troupe.clusterjournal.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import dev.troupe.consensus.state.CborRecords;
import dev.troupe.journal.query.ConsumerDescription;
import dev.troupe.journal.query.JournalStreams;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The commands, queries and replies of a group. They are stored in logs and backups, so the names
 * of records and fields must not change.
 */
@API(status = API.Status.INTERNAL)
public final class Journal {

  public static final CborRecords CODEC =
      new CborRecords(Journal.class, Split.class, Admin.class, Archive.class, RowRequests.class);

  /** Begins the reason of a refusal that another member would not repeat. */
  public static final String DAMAGED = "this replica is damaged";

  /** The reason of a refusal because the group's feature level is too low. */
  public static final String NEEDS_UPGRADE = "not all members of the group support this change yet";

  /** The reason of a refusal because the consumer was evicted. */
  public static final String EVICTED = "the consumer was evicted";

  /** The writer of an id that was never claimed. */
  public static final long NO_WRITER = 0;

  /** Groups issue the fencing tokens after this one. Lower ones predate feature level 2. */
  public static final long FIRST_TOKEN = 1L << 50;

  private Journal() {}

  /** Returns the error for a request that was routed by a wrong number of groups. */
  public static String otherGroupCount(int has, int count) {
    return "this journal has used troupe.cluster-journal.groups = %d, not %d, so events would not be found. Retry, and restart this node if that fails too"
        .formatted(has, count);
  }

  /**
   * One log entry: a batch of independent changes.
   *
   * @param all each an encoded {@link Change}
   */
  public record Changes(List<byte[]> all) {}

  /**
   * @param all in the order of the changes
   */
  public record Answers(List<byte[]> all) {}

  /** A request that only the group with these slices can serve. */
  public interface OfSlices {
    Slices slices();
  }

  public interface OfId extends OfSlices {
    String id();

    @Override
    default Slices slices() {
      return Slices.of(id());
    }
  }

  /** A command, applied once it is committed. */
  public sealed interface Change
      permits Claim,
          Append,
          DeleteEvents,
          SavePart,
          SaveChunk,
          DeleteSnapshots,
          SaveState,
          AdvancePosition,
          SetConsumer,
          Restoration,
          RowRequests.Write,
          Split.Step,
          Admin.Operation {}

  /**
   * Makes this writer the only one for the id.
   *
   * @param writer any number but 0, new for each recovery
   * @param groups the initial number of groups, by which the sender routed this
   * @param wantsToken whether the sender writes as {@link #writerWith}. Ignored below feature level
   *     2
   */
  public record Claim(
      String id,
      long writer,
      int groups,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean wantsToken)
      implements Change, OfId {

    public Claim(String id, long writer, int groups) {
      this(id, writer, groups, false);
    }

    /** Returns the writer of the changes that follow this claim, given {@link Claimed#token}. */
    public long writerWith(long token) {
      return writer ^ token;
    }
  }

  /**
   * @param number the sequence number
   * @param tags indexed on write, and left empty in replies
   */
  public record Event(long number, List<String> tags, byte[] bytes) {

    /** Returns an upper bound of its encoded size. */
    public int maxEncodedBytes() {
      return 40 + bytes.length + maxBytes(tags);
    }
  }

  /** Returns an upper bound of the encoded size of these strings. */
  public static int maxBytes(List<String> texts) {
    int bytes = 0;
    for (String text : texts) {
      bytes += 5 + 3 * text.length();
    }
    return bytes;
  }

  /**
   * Appends events atomically.
   *
   * @param writer that of the latest claim, or 0 if the id was never claimed
   */
  public record Append(String id, long writer, List<Event> events) implements Change, OfId {}

  /** Deletes the events up to and including this sequence number. */
  public record DeleteEvents(String id, long writer, long upTo) implements Change, OfId {}

  /**
   * Saves one part of a snapshot. The snapshot becomes visible with its last part.
   *
   * @param part counted from 0
   * @param parts the total number of parts
   */
  public record SavePart(
      String id, long writer, Snapshot snapshot, int part, int parts, byte[] bytes)
      implements Change, OfId {
    /** Divides a snapshot, which is the buffer's array up to its limit, into parts of this size. */
    public static List<SavePart> of(
        String id, long writer, Snapshot snapshot, ByteBuffer content, int size) {
      int count = Math.ceilDiv(content.limit(), size);
      var parts = new ArrayList<SavePart>();
      for (int at = 0; at < content.limit(); at += size) {
        byte[] bytes =
            Arrays.copyOfRange(content.array(), at, Math.min(content.limit(), at + size));
        parts.add(new SavePart(id, writer, snapshot, parts.size(), count, bytes));
      }
      return parts;
    }
  }

  /**
   * Identifies a chunk of a {@link ChunkedValue} within its persistence id.
   *
   * @param number the sequence number of the event, or the revision of the state
   * @param index counted from 0
   */
  public record ChunkId(boolean ofState, long number, long upload, int index) {}

  /** Saves a chunk of a large event or state. Requires feature level 2. */
  public record SaveChunk(String id, long writer, ChunkId chunk, byte[] bytes)
      implements Change, OfId {}

  public record DeleteSnapshots(String id, long writer, Range range) implements Change, OfId {}

  /**
   * @param at the timestamp, in epoch milliseconds
   */
  public record Snapshot(long number, long at) {}

  /** Selects snapshots by sequence number and timestamp. All bounds are inclusive. */
  public record Range(long from, long to, long earliest, long latest) {

    public static final Range ANY = new Range(0, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);

    public Range upTo(long number) {
      return new Range(from, Math.min(to, number), earliest, latest);
    }

    public boolean has(Snapshot snapshot) {
      return snapshot.number() >= from
          && snapshot.number() <= to
          && snapshot.at() >= earliest
          && snapshot.at() <= latest;
    }
  }

  /**
   * Replaces or deletes a durable state.
   *
   * @param revision the stored revision plus 1
   * @param write unique to this write, so that a retry is recognised
   * @param groups as in {@link Claim}
   */
  public record SaveState(
      String id, long revision, long write, List<String> tags, byte[] bytes, int groups)
      implements Change, OfId {

    /** A deletion is a timestamp and a zero byte; see {@code ClusterDurableStateStore}. */
    public boolean deletes() {
      return bytes.length == Long.BYTES + 1 && bytes[Long.BYTES] == 0;
    }
  }

  /**
   * Makes all later writes get a higher position, because a consumer has read this far in another
   * group.
   */
  @CborRecords.StoredAs("journal.pass")
  public record AdvancePosition(long position) implements Change {

    /** Changes nothing: every position is higher. */
    public static final AdvancePosition NO_OP = new AdvancePosition(1);

    /**
     * Changes nothing either, but makes every member take a snapshot. The reply is its log index,
     * as {@link Highest}.
     */
    public static final AdvancePosition CHECKPOINT = new AdvancePosition(0);
  }

  /**
   * Sets a consumer's offset in the group that has these slices. Requires feature level 1.
   *
   * @param position empty removes the consumer
   * @param only the slices that the consumer reads; empty for all. Ignored below feature level 3
   * @param description empty keeps the stored one. Ignored below feature level 5
   */
  public record SetConsumer(
      String name,
      Optional<Long> position,
      Slices slices,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Slices> only,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ConsumerDescription> description)
      implements Change, OfSlices {

    public SetConsumer(String name, Optional<Long> position, Slices slices) {
      this(name, position, slices, Optional.empty(), Optional.empty());
    }
  }

  public record ConsumerOffset(
      String name,
      long position,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Slices> only,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ConsumerDescription> description) {

    /** The position of an evicted consumer: it has passed every event. */
    public static final long EVICTED = Long.MAX_VALUE;

    public ConsumerOffset(String name, long position) {
      this(name, position, Optional.empty(), Optional.empty());
    }

    /** Returns whether the consumer has yet to read the event at this position. */
    public boolean needs(long event) {
      return event > position && only.orElse(Slices.ALL).has(Slices.slice(event));
    }
  }

  /** As {@code Consumers} stores it. */
  public record ConsumerList(List<ConsumerOffset> all) {}

  /** A step of restoring a backup. */
  public sealed interface Restoration extends Change
      permits BeginRestore, Restore, EndRestore, RowRequests.Restore {}

  /** Starts a restore into an empty group, which rejects other writes until it ends. */
  public record BeginRestore(long backup) implements Restoration {}

  /** Restores an entity or a part of one. It has no effect after the restore has ended. */
  public record Restore(long backup, Entity entity) implements Restoration {}

  /**
   * Ends a restore.
   *
   * @param position all later writes get a higher one
   */
  public record EndRestore(long backup, long position) implements Restoration {}

  /** A query. */
  public sealed interface Query
      permits ReadEvents,
          FindSnapshot,
          ReadPart,
          ReadChunk,
          ReadState,
          ReadHighest,
          ReadGroups,
          ReadEntities,
          ReadRestore,
          ReadOrder,
          ReadFiles,
          RowRequests.Probe,
          RowRequests.Get,
          RowRequests.Scan,
          Split.Look,
          Admin.Inquiry {}

  /** Reads a page of events: at least one, if there is any. */
  public record ReadEvents(String id, long from, long to) implements Query, OfId {}

  /** Finds the newest snapshot in the range. */
  public record FindSnapshot(String id, Range range) implements Query, OfId {}

  public record ReadPart(String id, Snapshot snapshot, int part) implements Query, OfId {}

  public record ReadChunk(String id, ChunkId chunk) implements Query, OfId {}

  public record ReadState(String id) implements Query, OfId {}

  /** Reads the highest sequence number that the id ever had. */
  public record ReadHighest(String id) implements Query, OfId {}

  /** Asks one member for the {@link Files} of its newest snapshot. */
  public record ReadFiles() implements Query {}

  /** Reads the initial number of groups. */
  public record ReadGroups() implements Query {}

  /**
   * Reads a page of entities in key order, starting with this id.
   *
   * @param after the first id's events are read after this sequence number
   * @param only the slices to read; empty for all
   */
  public record ReadEntities(String id, long after, Optional<Slices> only)
      implements Query, OfSlices {

    /** Nothing of the first id was read yet, not even its state. */
    public static final long NOTHING = -1;

    public static final ReadEntities FIRST = new ReadEntities("", NOTHING);

    public ReadEntities(String id, long after) {
      this(id, after, Optional.empty());
    }

    public ReadEntities in(Slices slices) {
      return new ReadEntities(id, after, Optional.of(slices));
    }

    @Override
    public Slices slices() {
      return only.orElse(Slices.ALL);
    }
  }

  /** Asks whether this backup may be restored into the group. */
  public record ReadRestore(long backup) implements Query {}

  /** The indexes by position. */
  public enum Kind {
    /** New persistence ids. */
    IDS('i'),
    EVENTS('e'),
    /** New ids of durable states. */
    STATE_IDS('j'),
    /** The latest revision of each durable state. Earlier ones are removed. */
    STATES('s');

    private final byte letter;

    Kind(char letter) {
      this.letter = (byte) letter;
    }

    /** Returns the letter in the keys of this index. */
    public byte letter() {
      return letter;
    }
  }

  /** Reads a page of the {@code PositionIndex} after a position. */
  public record ReadOrder(Kind kind, long after, Wanted wanted) implements Query, OfSlices {
    /** Reads no item, but {@link OrderedPage#newest}. */
    public static ReadOrder end(Slices slices) {
      return new ReadOrder(Kind.IDS, Long.MAX_VALUE - 1, Wanted.ALL.in(slices));
    }

    @Override
    public Slices slices() {
      return new Slices(wanted.from(), wanted.to());
    }
  }

  /**
   * A filter for the {@code PositionIndex}.
   *
   * @param tag empty matches everything, tagged or not
   * @param type the entity type; empty matches all
   * @param from the first slice
   * @param to the last slice
   */
  public record Wanted(Optional<String> tag, Optional<String> type, int from, int to) {

    public static final Wanted ALL =
        new Wanted(Optional.empty(), Optional.empty(), 0, Slices.COUNT - 1);

    public static Wanted tagged(String tag) {
      return new Wanted(Optional.of(tag), Optional.empty(), ALL.from(), ALL.to());
    }

    public static Wanted slices(String type, int from, int to) {
      return new Wanted(Optional.empty(), Optional.of(type), 0, 0).in(Slices.checked(from, to));
    }

    public Wanted in(Slices slices) {
      return new Wanted(tag, type, slices.from(), slices.to());
    }

    public boolean has(String id, List<String> tags) {
      int slice = Slices.slice(id);
      return slice >= from
          && slice <= to
          && (tag.isEmpty() || tags.contains(tag.get()))
          && (type.isEmpty() || type.get().equals(JournalStreams.entityType(id)));
    }
  }

  // Replies

  /**
   * @param highest the highest sequence number that the id ever had
   * @param newest its newest snapshot
   * @param index the log index of the claim, after which no earlier writer changes the id; 0 if it
   *     was withdrawn
   * @param token the fencing token; 0 unless it was requested and the group has feature level 2
   */
  public record Claimed(long highest, Found newest, long index, long token) {}

  public record Done() {}

  /** Not applied, because another writer has claimed the id since. */
  public record Fenced() {}

  /**
   * Not applied, and a retry would not be either.
   *
   * @param code empty in a reply that version 0.3 has stored
   */
  public record Refused(String why, Optional<Code> code) {

    public Refused(String why) {
      this(why, Optional.of(Code.OTHER));
    }
  }

  /**
   * @param isLast whether no requested events follow these
   * @param position that of the first event
   */
  public record Page(List<Event> events, boolean isLast, long position) {}

  public record Highest(long number) {}

  /**
   * @param count 0 if the group has not recorded it yet
   */
  public record GroupsBegun(int count) {}

  /**
   * @param next the query for the next page, if there is one
   */
  public record Entities(List<Entity> all, Optional<ReadEntities> next) {}

  /**
   * The data of a persistence id, or a part of it.
   *
   * @param highest the highest sequence number that it ever had
   * @param deletedTo events up to and including this one are deleted
   * @param newest its newest snapshot; set only in the last part
   */
  public record Entity(
      String id,
      long highest,
      long deletedTo,
      List<Placed> events,
      Optional<PlacedState> state,
      Found newest) {
    public Entity part(List<Placed> someEvents, Optional<PlacedState> itsState) {
      return new Entity(id, highest, deletedTo, someEvents, itsState, newest);
    }
  }

  /**
   * @param position in the order of the journal
   */
  public record Placed(long position, Event event) {}

  public record PlacedState(long position, long revision, List<String> tags, byte[] bytes) {}

  /** The backup may be restored, or has been. */
  public record Restorable(boolean hasEnded) {}

  public record State(long revision, byte[] bytes) {

    /** The state of an id that never had one. */
    public static final State NONE = new State(0, new byte[0]);
  }

  /**
   * @param bytes the event or state; empty for an id
   */
  public record Ordered(long position, String id, long number, byte[] bytes) {}

  /**
   * @param seenTo every match up to this position has been returned
   * @param newest all later writes get a higher position
   */
  public record OrderedPage(List<Ordered> found, long seenTo, long newest) {}

  /**
   * @param parts 0 if there is no snapshot
   */
  public record Found(Snapshot snapshot, int parts) {

    public static final Found NONE = new Found(new Snapshot(0, 0), 0);
  }

  public record Part(byte[] bytes) {}

  /** The content of a Raft snapshot: the names of the table files, newest first. */
  public record Files(List<String> names) {}

  // Records of a backup file of format version 4

  /**
   * @param backup the backup's unique number
   */
  public record BackupBegun(long backup) {}

  /**
   * @param position no event or state in the backup has a higher one
   */
  public record BackupEnded(long position) {}
}
