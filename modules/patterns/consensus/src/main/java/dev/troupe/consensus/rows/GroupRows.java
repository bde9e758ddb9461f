package dev.troupe.consensus.rows;

import dev.troupe.consensus.state.Step;
import dev.troupe.core.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A group's table, as its replicated state has it: the recent changes. Immutable, and stored.
 *
 * <p>A key that has no change here has its value in every version of the rows from {@code
 * minVersion} on. About one budget of changes waits to be written, and another is kept after that.
 * So the table stays whole if a forced new cluster costs either log its last entries.
 *
 * @param identity 0 until the group uses rows
 * @param order the key of each change, by its number
 * @param last the number of the latest change
 * @param bytes the estimated heap use of the changes
 */
@API(status = API.Status.INTERNAL)
public record GroupRows(
    long identity,
    Progress progress,
    PSortedMap<String, Change> changes,
    PSortedMap<Long, String> order,
    long last,
    long bytes,
    long unwrittenBytes) {

  public static final GroupRows NONE =
      new GroupRows(
          0, new Progress(0, 0, 0, List.of()), TreePMap.empty(), TreePMap.empty(), 0, 0, 0);

  /** A larger value would leave no space for its command in a log entry. */
  public static final int MAX_VALUE_BYTES = 48 << 10;

  static final long EPOCH_MILLIS = Duration.ofMinutes(10).toMillis();

  // Members apply the log by these values, so changing one needs a new feature level.
  private static final long CHANGE_BYTES = 200;
  private static final int FULL_AT_BUDGETS = 8;
  private static final int MAX_WRITES = 100;

  /**
   * The latest change of a key.
   *
   * @param value empty for a deletion
   * @param epoch with which the row expires; 0 for never
   */
  public record Change(Bytes value, long epoch, long number) {}

  /**
   * How far the writer has come.
   *
   * @param budget in bytes of heap
   * @param writes those whose changes are still here, oldest first
   */
  public record Progress(long writer, long budget, long minVersion, List<RowLog.Written> writes) {

    /** Returns the number of the last change that is written. */
    public long through() {
      return writes.isEmpty() ? 0 : writes.getLast().through();
    }

    long version() {
      return writes.isEmpty() ? minVersion : writes.getLast().version();
    }
  }

  /** Returns whether the group may put anything into this table. */
  public boolean usesRows() {
    return identity != 0;
  }

  /** Returns whether some values are only in the journal. */
  public boolean hasDroppedChanges() {
    return progress.minVersion > 0;
  }

  /** Returns whether it takes further values. It does not once its writer is far behind. */
  public boolean hasSpace() {
    return usesRows() && unwrittenBytes < FULL_AT_BUDGETS * progress.budget;
  }

  /** Returns whether it will have space again once its writer has caught up. */
  public boolean isFull() {
    return usesRows() && !hasSpace();
  }

  /** Returns whether requests that add something should wait for the writer. */
  public boolean lagsBehind() {
    return usesRows() && unwrittenBytes > FULL_AT_BUDGETS / 4 * progress.budget;
  }

  /** Returns the key's value, which is empty if it has none, or nothing if that is unknown. */
  public Optional<Bytes> find(String key, Evidence evidence) {
    Change change = changes.get(key);
    if (change != null) {
      return Optional.of(change.value);
    } else if (!hasDroppedChanges()) {
      return Optional.of(Bytes.NONE);
    }
    return evidence.find(key).filter(any -> evidence.version() >= progress.minVersion);
  }

  /** Brings a scan up to date, and cuts it after this many keys. Empty if it is too old. */
  public Optional<Scan> update(Scan scan, int limit) {
    if (scan.version() < progress.minVersion) {
      return Optional.empty();
    }
    var keys = new TreeSet<>(scan.keys());
    int added = 0;
    String end = scan.end().orElse(scan.prefix() + Character.MAX_VALUE);
    for (var it : changes.subMap(scan.from(), true, end, true).entrySet()) {
      if (it.getValue().value.length() == 0) {
        keys.remove(it.getKey());
      } else if (keys.add(it.getKey()) && ++added > limit) {
        break;
      }
    }
    List<String> first = keys.stream().limit(limit + 1L).toList();
    boolean isCut = first.size() > limit;
    return Optional.of(
        new Scan(
            scan.version(),
            scan.prefix(),
            scan.from(),
            isCut ? first.subList(0, limit) : first,
            isCut ? Optional.of(first.getLast()) : scan.end()));
  }

  /** Sets a key to a value of 1 to {@link #MAX_VALUE_BYTES} bytes. */
  public GroupRows put(String key, Bytes value) {
    return with(key, new Change(value, 0, last + 1));
  }

  /** Like {@link #put}, for a row that may be dropped at any time after this group time. */
  public GroupRows putUntil(String key, Bytes value, long expiry) {
    return with(key, new Change(value, Math.ceilDiv(expiry, EPOCH_MILLIS), last + 1));
  }

  public GroupRows delete(String key) {
    return put(key, Bytes.NONE);
  }

  private GroupRows with(String key, Change next) {
    Change before = changes.get(key);
    long freed = before == null ? 0 : bytes(key, before);
    boolean wasWritten = before != null && before.number <= progress.through();
    return new GroupRows(
        identity,
        progress,
        changes.plus(key, next),
        (before == null ? order : order.minus(before.number)).plus(next.number, key),
        next.number,
        bytes + bytes(key, next) - freed,
        unwrittenBytes + bytes(key, next) - (wasWritten ? 0 : freed));
  }

  static long bytes(String key, Change change) {
    return CHANGE_BYTES + key.length() + change.value.length();
  }

  /** Returns whether this command has been applied, or no longer can be. */
  boolean isPast(RowLog.Command command) {
    return switch (command) {
      case RowLog.Begin it -> usesRows();
      case RowLog.Open it -> it.formerWriter() != progress.writer;
      case RowLog.Written it ->
          it.writer() != progress.writer || it.through() <= progress.through();
    };
  }

  /** Applies a command of the writer. */
  public Step<GroupRows> apply(RowLog.Command command) {
    var done = new RowLog.Done();
    if (isPast(command)) {
      return Step.of(this, done);
    }
    return switch (command) {
      case RowLog.Begin it -> {
        var first = new Progress(0, it.budget(), 0, List.of());
        yield Step.of(new GroupRows(it.identity(), first, changes, order, 0, 0, 0), done);
      }
      case RowLog.Open it when it.version() < progress.minVersion ->
          Step.of(opened(it), done)
              .telling("group-rows-lost", "found", it.version(), "needed", progress.minVersion);
      case RowLog.Open it -> Step.of(opened(it), done);
      case RowLog.Written it -> Step.of(written(it), done);
    };
  }

  /** A new writer writes all changes again, in case the journal has lost some. */
  private GroupRows opened(RowLog.Open open) {
    long minVersion = Math.min(progress.minVersion, open.version());
    var next = new Progress(open.writer(), open.budget(), minVersion, List.of());
    return new GroupRows(identity, next, changes, order, last, bytes, bytes);
  }

  private GroupRows written(RowLog.Written write) {
    long unwritten = unwrittenBytes;
    for (String key : order.subMap(progress.through(), false, write.through(), true).values()) {
      unwritten -= bytes(key, changeOf(key));
    }
    var writes = new ArrayList<>(progress.writes);
    writes.add(write);
    var left = changes;
    long leftBytes = bytes;
    long dropped = 0;
    long minVersion = progress.minVersion;
    while (writes.size() > 1
        && (leftBytes - unwritten > progress.budget || writes.size() > MAX_WRITES)) {
      RowLog.Written oldest = writes.removeFirst();
      for (String key : order.subMap(dropped, false, oldest.through(), true).values()) {
        leftBytes -= bytes(key, changeOf(key));
        left = left.minus(key);
      }
      dropped = oldest.through();
      minVersion = oldest.version();
    }
    var next = new Progress(progress.writer, progress.budget, minVersion, List.copyOf(writes));
    return new GroupRows(
        identity, next, left, order.tailMap(dropped, false), last, leftBytes, unwritten);
  }

  Change changeOf(String key) {
    return Objects.requireNonNull(changes.get(key));
  }
}
