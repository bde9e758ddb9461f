package dev.troupe.journal.store;

import dev.troupe.journal.store.Checkpoints.Checkpoint;
import dev.troupe.journal.store.JournalRecord.Epoch;
import dev.troupe.log.segment.LogReader;
import dev.troupe.log.segment.Segment;
import dev.troupe.log.segment.SegmentedLog;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.UnusableDataException;
import dev.troupe.log.wal.CorruptLogException;
import dev.troupe.log.wal.PoisonedLogException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.apiguardian.api.API;

/**
 * The events of many persistence ids in one log; see the package Javadoc.
 *
 * <p>Not thread-safe. One thread buffers writes and deletions and then commits them together;
 * nothing may be acknowledged before {@link #commit()} returns. Other threads read records through
 * {@link #newReader()}. Query the store only when everything buffered is committed.
 */
@API(status = API.Status.INTERNAL)
public final class JournalStore implements Closeable {

  /** Extracts the tags from an encoded event. */
  @FunctionalInterface
  public interface Tags {
    Tags NONE = event -> List.of();

    List<String> of(ByteBuffer event);
  }

  private final StoreSettings settings;
  private final Tags tags;
  private final SegmentedLog log;
  private final Index index;
  private final Consumers consumers;
  private final Maintenance maintenance;

  /** The seed of the epoch that the next write starts. */
  private OptionalLong pendingEpoch = OptionalLong.empty();

  private JournalStore(
      StoreSettings settings,
      Tags tags,
      SegmentedLog log,
      Index index,
      Consumers consumers,
      Maintenance maintenance) {
    this.settings = settings;
    this.tags = tags;
    this.log = log;
    this.index = index;
    this.consumers = consumers;
    this.maintenance = maintenance;
  }

  /** Opens a store whose events have no tags. */
  public static JournalStore open(
      Storage storage,
      StoreSettings settings,
      LongSupplier nanoClock,
      Consumer<PoisonedLogException> onPoisoned,
      Consumer<String> warnings)
      throws IOException {
    return open(storage, settings, Tags.NONE, nanoClock, onPoisoned, warnings);
  }

  /**
   * Opens the journal in this folder, or creates one.
   *
   * @param storage the folder; locked until the store is closed
   * @param nanoClock a monotonic clock in nanoseconds
   * @param onPoisoned called once, when the disk fails; every later call fails
   * @param warnings receives reports of damage that does not prevent the store from working
   * @throws CorruptLogException if events that were durable are damaged or missing
   */
  public static JournalStore open(
      Storage storage,
      StoreSettings settings,
      Tags tags,
      LongSupplier nanoClock,
      Consumer<PoisonedLogException> onPoisoned,
      Consumer<String> warnings)
      throws IOException {
    Checkpoints checkpoints = new Checkpoints(storage, warnings);
    Checkpoint last = checkpoints.load();
    long durable = Checkpoints.durable(storage);
    var log = SegmentedLog.open(storage, settings.log(), nanoClock, durable, onPoisoned);
    try {
      checkpoints.deleteTemporaries();
      Index index = last.index();
      Consumers consumers = Consumers.load(storage, log.end());
      var maintenance =
          new Maintenance(storage, settings, log, checkpoints, last, consumers, warnings);
      index.keepAfter(consumers.mark());
      if (settings.latestOnly()) {
        index.keepLatestOnly();
      }
      log.scan(
          last.offset(),
          (offset, payload) -> {
            int length = payload.remaining();
            var head = JournalRecord.decodeHead(payload);
            index.add(head, offset, length, tags(tags, head, payload));
            maintenance.indexChanged();
          });
      index.dropDead();
      dropReclaimed(log, index, warnings);
      index.tidy();
      checkNothingIsMissing(storage, log, index);
      return new JournalStore(settings, tags, log, index, consumers, maintenance);
    } catch (IOException | RuntimeException failure) {
      log.close();
      throw failure;
    }
  }

  private static List<String> tags(Tags tags, JournalRecord.Head head, ByteBuffer events) {
    var all = new ArrayList<String>();
    if (head instanceof JournalRecord.Head.OfWrite write) {
      for (int i = 0; i < write.count(); i++) {
        int length = events.getInt();
        all.addAll(tags.of(events.slice(events.position(), length)));
        events.position(events.position() + length);
      }
    }
    return all;
  }

  /**
   * Makes the next write start a new epoch; see {@link Offsets}.
   *
   * @param seed a number that differs from one start of the process to the next
   */
  public void startEpoch(long seed) {
    pendingEpoch = OptionalLong.of(seed);
  }

  /** Buffers a write; see {@link #write(List)}. */
  public void write(JournalRecord.Write write) throws IOException {
    write(List.of(write));
  }

  /**
   * Buffers all of these writes or none.
   *
   * @throws StaleWriteException if a write's first sequence number is already used
   */
  public void write(List<JournalRecord.Write> writes) throws IOException {
    Map<String, Long> highest = new TreeMap<>();
    for (JournalRecord.Write write : writes) {
      String id = write.persistenceId();
      long before = highest.getOrDefault(id, index.highest(id));
      if (write.first() <= before || settings.latestOnly() && write.first() > before + 1) {
        throw new StaleWriteException(id, write.first(), before);
      }
      highest.put(id, write.last());
    }
    for (JournalRecord.Write write : writes) {
      importWrite(write);
    }
  }

  /** Buffers a write without checking its sequence numbers, which may be deleted already. */
  public void importWrite(JournalRecord.Write write) throws IOException {
    if (pendingEpoch.isPresent()) {
      long shift = offsets().nextShift(pendingEpoch.getAsLong());
      append(new Epoch(log.end(), shift, settings.latestOnly()).encode());
      pendingEpoch = OptionalLong.empty();
    }
    append(write.encode());
  }

  /** Buffers a write that keeps its position in the journal passed to {@link #continueFrom}. */
  public void importWrite(JournalRecord.Write write, long position) throws IOException {
    append(JournalRecord.moved(write.encode(), position));
  }

  /** Returns what a copy of this journal needs for its readers to continue. */
  public Lineage lineage() {
    return new Lineage(log.end(), offsets().epochs(), consumers.positions());
  }

  /** Makes this empty journal the successor of another one, whose offsets stay valid. */
  public void continueFrom(Lineage lineage) throws IOException {
    log.startSegmentAt(lineage.end());
    for (Epoch epoch : lineage.epochs()) {
      append(new Epoch(epoch.start(), epoch.shift(), false).encode());
    }
    log.commit(); // so that the next epoch starts after all of these
    consumers.restore(lineage.consumers(), log.end());
    index.keepAfter(consumers.mark());
  }

  /**
   * Buffers the deletion of an id's events up to a sequence number, or up to its highest one.
   * Queries by tag and slice still return those that a consumer has not seen.
   */
  public void deleteTo(String persistenceId, long sequenceNr) throws IOException {
    long highest = index.highest(persistenceId);
    long deletedTo = Math.min(sequenceNr, highest);
    if (deletedTo > index.deletedTo(persistenceId)) {
      append(new JournalRecord.Deletion(persistenceId, deletedTo, highest).encode());
    }
  }

  /** Buffers the fact that a new id had events up to this sequence number, all deleted. */
  public void begin(String persistenceId, long deletedTo) throws IOException {
    write(new JournalRecord.Deletion(persistenceId, deletedTo, deletedTo));
  }

  public void write(JournalRecord.Deletion deletion) throws IOException {
    append(deletion.encode());
  }

  /**
   * Buffers the erasure of an id: its events, including those kept for consumers, and its highest
   * sequence number. The bytes remain on disk until the next compaction at the latest.
   */
  public void erase(String persistenceId) throws IOException {
    if (index.highest(persistenceId) > 0) {
      append(new JournalRecord.Erasure(persistenceId).encode());
    }
  }

  /** Returns whether the disk has more free space than the reserve. */
  public boolean hasSpace() throws IOException {
    return maintenance.hasSpace();
  }

  /** Returns whether these writes fit without using the reserve. If not, cleaning is urgent. */
  public boolean admits(List<JournalRecord.Write> writes) throws IOException {
    long bytes = 0;
    for (JournalRecord.Write write : writes) {
      bytes += write.approximateBytes();
    }
    return maintenance.admits(bytes);
  }

  /** Returns whether enough of the reserve is left for deletions, checkpoints and cleaning. */
  public boolean hasReserve() throws IOException {
    return maintenance.hasReserve();
  }

  /**
   * Keeps the events after this position for a consumer, even if they are deleted.
   *
   * @throws ConsumerCutOffException if the consumer had fallen too far behind
   */
  public void seen(String consumer, long position) throws IOException {
    consumers.seen(consumer, position, log.end());
    maintenance.updateMark();
  }

  /** Unregisters a consumer. */
  public void forget(String consumer) throws IOException {
    consumers.forget(consumer);
    maintenance.updateMark();
  }

  /** Returns the number of bytes buffered for the next commit. */
  public int gatheredBytes() {
    return log.gatheredBytes();
  }

  /** Writes everything buffered, and fsyncs it as the policy demands. */
  public void commit() throws IOException {
    log.commit();
  }

  /**
   * Writes a checkpoint and cleans, if either is due. Copies at most one segment. Call it after
   * each commit. Does nothing without {@link #hasReserve()}, since a failed write poisons the log.
   *
   * @return whether work is left that it can continue at once
   */
  public boolean maintain() throws IOException {
    return maintenance.run();
  }

  /**
   * Starts to rewrite all files, so that none contains erased or reclaimable data afterwards.
   * {@link #maintain()} does the work. Requires {@link #hasReserve()} and an empty buffer.
   */
  public void startCompaction() throws IOException {
    maintenance.startCompaction();
  }

  /** Returns whether a compaction is in progress. */
  public boolean isCompacting() {
    return maintenance.isCompacting();
  }

  /** Returns why the last compaction stopped early: damage, or lack of space. */
  public Optional<IOException> compactionFailure() {
    return maintenance.compactionFailure();
  }

  /** Returns whether only the latest write of each id is kept, by the settings or by the log. */
  public boolean holdsStates() {
    return index.isLatestOnly();
  }

  /** Returns the highest sequence number ever written, or 0 for an unknown id. */
  public long highestSequenceNr(String persistenceId) {
    return index.highest(persistenceId);
  }

  /**
   * Returns the addresses of an id's records, for {@link #newReader()}. The cleaner may move a
   * record before it is read; ask again in that case.
   *
   * @param from the first sequence number
   * @param to the last sequence number
   * @param limit the maximum number of records
   */
  public long[] addresses(String persistenceId, long from, long to, int limit) {
    return index.addresses(persistenceId, from, to, limit);
  }

  /** Returns the sequence number up to which the id's events are deleted, or 0. */
  public long deletedTo(String persistenceId) {
    return index.deletedTo(persistenceId);
  }

  /** Returns up to {@code max} selected writes after a position; 0 starts at the first write. */
  public Page page(long after, Selection selection, int max) {
    return index.page(after, selection, max, log.end() - 1);
  }

  /** Returns the current mapping between positions and query offsets. */
  public Offsets offsets() {
    return index.offsets();
  }

  /**
   * Returns the position for a query offset.
   *
   * @throws IllegalArgumentException if this journal cannot have issued the offset
   */
  public long positionOf(long offset) {
    return offsets().positionOf(offset, log.end() - 1);
  }

  /** Returns the ids in {@code count} slots. Ids get slots in order of creation, from 0. */
  public List<String> ids(int from, int count) {
    return index.ids(from, count);
  }

  /** Returns the number of slots. That of an erased id stays empty until the next start. */
  public int idSlots() {
    return index.idSlots();
  }

  /** Reports the id and tags of each write since the last call. */
  public void reportNewWrites(BiConsumer<String, List<String>> listener) {
    index.reportNewWrites(listener);
  }

  /** Returns a reader of records, which another thread may use. */
  public LogReader newReader() {
    return log.newReader();
  }

  /** Returns the underlying log, for metrics. */
  public SegmentedLog log() {
    return log;
  }

  /**
   * Writes a checkpoint, fsyncs everything committed and unlocks the folder. After a failure it
   * only unlocks the folder.
   *
   * @throws IOException if that fails, so that not everything is known to be durable
   */
  @Override
  public void close() throws IOException {
    try (SegmentedLog held = log) {
      maintenance.close();
    }
  }

  private void append(ByteBuffer record) throws IOException {
    int length = record.remaining();
    ByteBuffer events = record.duplicate();
    JournalRecord.Head head = JournalRecord.decodeHead(events);
    List<String> tagged = tags(tags, head, events);
    long offset = log.append(record);
    maintenance.indexChanged();
    index.add(head, offset, length, tagged);
  }

  /**
   * A consumer that registered after the checkpoint makes deleted events look needed again, though
   * the cleaner may have reclaimed them before it registered.
   */
  private static void dropReclaimed(SegmentedLog log, Index index, Consumer<String> warnings) {
    int dropped = index.dropDeletedAt(isMissingFrom(log));
    if (dropped > 0) {
      warnings.accept(
          "%d deleted writes are no longer on disk, so consumers will not receive them. This is expected if a consumer registered after their deletion."
              .formatted(dropped));
    }
  }

  private static LongPredicate isMissingFrom(SegmentedLog log) {
    NavigableMap<Long, Segment> segments = new TreeMap<>();
    log.segments().forEach(segment -> segments.put(segment.base(), segment));
    return address -> {
      Map.Entry<Long, Segment> segment = segments.floorEntry(address);
      return segment == null || address >= segment.getValue().end();
    };
  }

  private static void checkNothingIsMissing(Storage storage, SegmentedLog log, Index index)
      throws IOException {
    LongPredicate isMissing = isMissingFrom(log);
    List<Long> missing = new ArrayList<>();
    index.forEachLive(
        record -> {
          if (isMissing.test(record.offset())) {
            missing.add(record.offset());
          }
        });
    if (!missing.isEmpty()) {
      throw new UnusableDataException(
          "the log in %s lacks the segment file that holds offset %d and %d more live records. To list the lost events, stop the node and run: troupe log verify %s. Restore the file from a backup, or rebuild this node from its peers"
              .formatted(
                  storage.describe(), missing.get(0), missing.size() - 1, storage.describe()));
    }
  }
}
