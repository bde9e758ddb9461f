package dev.troupe.clusterjournal;

import dev.troupe.consensus.state.CborRecords;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * The commands, queries and replies of a group. They are stored in logs and backups, so the names
 * of records and fields must not change.
 */
final class Journal {

  static final CborRecords CODEC = new CborRecords(Journal.class, Split.class, Admin.class);

  /** Begins the reason of a refusal that another member would not repeat. */
  static final String DAMAGED = "this replica is damaged";

  /** The reason of a refusal because the group's feature level is too low. */
  static final String NEEDS_UPGRADE = "not all members of the group support this change yet";

  /** The reason of a refusal because the consumer was evicted. */
  static final String EVICTED = "the consumer was evicted";

  private Journal() {}

  /** Returns the error for a wrong setting of {@code groups}. */
  static String otherGroupCount(int has, int count) {
    return "this journal has used troupe.cluster-journal.groups = %d, not %d, so events would not be found. Set the highest number that it has used. To have fewer groups, restore a backup into a new cluster (JournalBackup)"
        .formatted(has, count);
  }

  /**
   * One log entry: a batch of independent changes.
   *
   * @param all each an encoded {@link Change}
   */
  record Changes(List<byte[]> all) {}

  /**
   * @param all in the order of the changes
   */
  record Answers(List<byte[]> all) {}

  /** A request that only the group with these slices can serve. */
  interface OfSlices {
    Slices slices();
  }

  interface OfId extends OfSlices {
    String id();

    @Override
    default Slices slices() {
      return Slices.of(id());
    }
  }

  /** A command, applied once it is committed. */
  sealed interface Change
      permits Claim,
          Append,
          DeleteEvents,
          SavePart,
          SaveChunk,
          DeleteSnapshots,
          SaveState,
          Pass,
          SetConsumer,
          Restoration,
          Split.Step,
          Admin.Operation {}

  /**
   * Makes this writer the only one for the id.
   *
   * @param writer the fencing token: any number but 0, new for each recovery
   * @param groups the initial number of groups, by which the sender routed this
   */
  record Claim(String id, long writer, int groups) implements Change, OfId {}

  /**
   * @param number the sequence number
   * @param tags indexed on write, and left empty in replies
   */
  record Event(long number, List<String> tags, byte[] bytes) {

    /** Returns an upper bound of its encoded size. */
    int maxEncodedBytes() {
      return 40 + bytes.length + maxBytes(tags);
    }
  }

  /** Returns an upper bound of the encoded size of these strings. */
  static int maxBytes(List<String> texts) {
    int bytes = 0;
    for (String text : texts) {
      bytes += 5 + 3 * text.length();
    }
    return bytes;
  }

  /**
   * Appends events atomically.
   *
   * @param writer the token of the latest claim, or 0 if the id was never claimed
   */
  record Append(String id, long writer, List<Event> events) implements Change, OfId {}

  /** Deletes the events up to and including this sequence number. */
  record DeleteEvents(String id, long writer, long upTo) implements Change, OfId {}

  /**
   * Saves one part of a snapshot. The snapshot becomes visible with its last part.
   *
   * @param part counted from 0
   * @param parts the total number of parts
   */
  record SavePart(String id, long writer, Snapshot snapshot, int part, int parts, byte[] bytes)
      implements Change, OfId {}

  /**
   * Identifies a chunk of a {@link ChunkedValue} within its persistence id.
   *
   * @param number the sequence number of the event, or the revision of the state
   * @param index counted from 0
   */
  record ChunkId(boolean ofState, long number, long upload, int index) {}

  /** Saves a chunk of a large event or state. Requires feature level 2. */
  record SaveChunk(String id, long writer, ChunkId chunk, byte[] bytes) implements Change, OfId {}

  record DeleteSnapshots(String id, long writer, Range range) implements Change, OfId {}

  /**
   * @param at the timestamp, in epoch milliseconds
   */
  record Snapshot(long number, long at) {}

  /** Selects snapshots by sequence number and timestamp. All bounds are inclusive. */
  record Range(long from, long to, long earliest, long latest) {

    static final Range ANY = new Range(0, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);

    Range upTo(long number) {
      return new Range(from, Math.min(to, number), earliest, latest);
    }

    boolean has(Snapshot snapshot) {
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
  record SaveState(
      String id, long revision, long write, List<String> tags, byte[] bytes, int groups)
      implements Change, OfId {

    /** A deletion is a timestamp and a zero byte; see {@link ClusterDurableStateStore}. */
    boolean deletes() {
      return bytes.length == Long.BYTES + 1 && bytes[Long.BYTES] == 0;
    }
  }

  /**
   * Makes all later writes get a higher position, because a consumer has read this far in another
   * group.
   */
  record Pass(long position) implements Change {

    /** Changes nothing: every position is higher. */
    static final Pass NO_OP = new Pass(1);

    /**
     * Changes nothing either, but makes every member take a snapshot. The reply is its log index,
     * as {@link Highest}.
     */
    static final Pass CHECKPOINT = new Pass(0);
  }

  /**
   * Sets a consumer's offset in the group that has these slices. Requires feature level 1.
   *
   * @param position empty removes the consumer
   */
  record SetConsumer(String name, Optional<Long> position, Slices slices)
      implements Change, OfSlices {}

  record ConsumerOffset(String name, long position) {

    /** The position of an evicted consumer: it has passed every event. */
    static final long EVICTED = Long.MAX_VALUE;
  }

  /** As {@link Consumers} stores it. */
  record ConsumerList(List<ConsumerOffset> all) {}

  /** A step of restoring a backup. */
  sealed interface Restoration extends Change {}

  /** Starts a restore into an empty group, which rejects other writes until it ends. */
  record BeginRestore(long backup) implements Restoration {}

  /** Restores an entity or a part of one. It has no effect after the restore has ended. */
  record Restore(long backup, Entity entity) implements Restoration {}

  /**
   * Ends a restore.
   *
   * @param position all later writes get a higher one
   */
  record EndRestore(long backup, long position) implements Restoration {}

  /** A query. */
  sealed interface Question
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
          Split.Look,
          Admin.Inquiry {}

  /** Reads a page of events: at least one, if there is any. */
  record ReadEvents(String id, long from, long to) implements Question, OfId {}

  /** Finds the newest snapshot in the range. */
  record FindSnapshot(String id, Range range) implements Question, OfId {}

  record ReadPart(String id, Snapshot snapshot, int part) implements Question, OfId {}

  record ReadChunk(String id, ChunkId chunk) implements Question, OfId {}

  record ReadState(String id) implements Question, OfId {}

  /** Reads the highest sequence number that the id ever had. */
  record ReadHighest(String id) implements Question, OfId {}

  /** Asks one member for the {@link Files} of its newest snapshot. */
  record ReadFiles() implements Question {}

  /** Reads the initial number of groups. */
  record ReadGroups() implements Question {}

  /**
   * Reads a page of entities in key order, starting with this id.
   *
   * @param after the first id's events are read after this sequence number
   * @param only the slices to read; empty for all
   */
  record ReadEntities(String id, long after, Optional<Slices> only) implements Question, OfSlices {

    /** Nothing of the first id was read yet, not even its state. */
    static final long NOTHING = -1;

    static final ReadEntities FIRST = new ReadEntities("", NOTHING);

    ReadEntities(String id, long after) {
      this(id, after, Optional.empty());
    }

    ReadEntities in(Slices slices) {
      return new ReadEntities(id, after, Optional.of(slices));
    }

    @Override
    public Slices slices() {
      return only.orElse(Slices.ALL);
    }
  }

  /** Asks whether this backup may be restored into the group. */
  record ReadRestore(long backup) implements Question {}

  /** Reads a page of the {@link Order} after a position. */
  record ReadOrder(Order.Kind kind, long after, Wanted wanted) implements Question, OfSlices {
    @Override
    public Slices slices() {
      return new Slices(wanted.from(), wanted.to());
    }
  }

  /**
   * A filter for the {@link Order}.
   *
   * @param tag empty matches everything, tagged or not
   * @param type the entity type; empty matches all
   * @param from the first slice
   * @param to the last slice
   */
  record Wanted(Optional<String> tag, Optional<String> type, int from, int to) {

    static final Wanted ALL = new Wanted(Optional.empty(), Optional.empty(), 0, Slices.COUNT - 1);

    static Wanted tagged(String tag) {
      return new Wanted(Optional.of(tag), Optional.empty(), ALL.from(), ALL.to());
    }

    static Wanted slices(String type, int from, int to) {
      if (from < 0 || from > to || to > ALL.to()) {
        throw new IllegalArgumentException(
            "invalid slice range %d to %d: slices go from 0 to %d, and sliceRanges(n) divides them into n ranges"
                .formatted(from, to, ALL.to()));
      }
      return new Wanted(Optional.empty(), Optional.of(type), from, to);
    }

    Wanted in(Slices slices) {
      return new Wanted(tag, type, slices.from(), slices.to());
    }

    boolean has(String id, List<String> tags) {
      int slice = Slices.slice(id);
      return slice >= from
          && slice <= to
          && (tag.isEmpty() || tags.contains(tag.get()))
          && (type.isEmpty() || type.get().equals(type(id)));
    }

    /** Returns the part of the id before the first separator, or "" if it has none. */
    static String type(String id) {
      return id.substring(0, Math.max(0, id.indexOf(PersistenceId.DefaultSeparator())));
    }
  }

  // Replies

  /**
   * @param highest the highest sequence number that the id ever had
   * @param newest its newest snapshot; null from an older leader
   * @param index the log index of the claim, after which no earlier writer changes the id; 0 from
   *     an older leader
   */
  record Claimed(long highest, Found newest, long index) {}

  record Done() {}

  /** Not applied, because another writer has claimed the id since. */
  record Fenced() {}

  /** Not applied, and a retry would not be either. */
  record Refused(String why) {}

  /**
   * @param isLast whether no requested events follow these
   */
  record Page(List<Event> events, boolean isLast) {}

  record Highest(long number) {}

  /**
   * @param count 0 if the group has not recorded it yet
   */
  record GroupsBegun(int count) {}

  /**
   * @param next the query for the next page, if there is one
   */
  record Entities(List<Entity> all, Optional<ReadEntities> next) {}

  /**
   * The data of a persistence id, or a part of it.
   *
   * @param highest the highest sequence number that it ever had
   * @param deletedTo events up to and including this one are deleted
   * @param newest its newest snapshot; set only in the last part
   */
  record Entity(
      String id,
      long highest,
      long deletedTo,
      List<Placed> events,
      Optional<PlacedState> state,
      Found newest) {}

  /**
   * @param position in the order of the journal
   */
  record Placed(long position, Event event) {}

  record PlacedState(long position, long revision, List<String> tags, byte[] bytes) {}

  /** The backup may be restored, or has been. */
  record Restorable(boolean hasEnded) {}

  record State(long revision, byte[] bytes) {

    /** The state of an id that never had one. */
    static final State NONE = new State(0, new byte[0]);
  }

  /**
   * @param bytes the event or state; empty for an id
   */
  record Ordered(long position, String id, long number, byte[] bytes) {}

  /**
   * @param seenTo every match up to this position has been returned
   * @param newest all later writes get a higher position
   */
  record OrderedPage(List<Ordered> found, long seenTo, long newest) {}

  /**
   * @param parts 0 if there is no snapshot
   */
  record Found(Snapshot snapshot, int parts) {

    static final Found NONE = new Found(new Snapshot(0, 0), 0);
  }

  record Part(byte[] bytes) {}

  /** The content of a Raft snapshot: the names of the table files, newest first. */
  record Files(List<String> names) {}

  // Records of a backup file

  /**
   * @param backup the backup's unique number
   */
  record BackupBegun(long backup) {}

  /**
   * @param position no event or state in the backup has a higher one
   */
  record BackupEnded(long position) {}
}
