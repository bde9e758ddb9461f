package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.Erase;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.PlanErasure;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.Admin.Register;
import dev.troupe.clusterjournal.protocol.Admin.RestoreGaps;
import dev.troupe.clusterjournal.protocol.Admin.StartAfter;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Journal.Answers;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Files;
import dev.troupe.clusterjournal.protocol.Journal.FindSnapshot;
import dev.troupe.clusterjournal.protocol.Journal.GroupsBegun;
import dev.troupe.clusterjournal.protocol.Journal.Highest;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.OfSlices;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.ReadChunk;
import dev.troupe.clusterjournal.protocol.Journal.ReadEntities;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadFiles;
import dev.troupe.clusterjournal.protocol.Journal.ReadGroups;
import dev.troupe.clusterjournal.protocol.Journal.ReadHighest;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.ReadRestore;
import dev.troupe.clusterjournal.protocol.Journal.ReadState;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.Restoration;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.Split;
import dev.troupe.clusterjournal.state.EntityKeys.Head;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.replicatedlog.StateMachine.SnapshotWriter;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The state machine of a group: the claims, events, snapshots and states of its persistence ids, in
 * an LSM tree on this member's disk. {@link GroupFiles} handles its Raft snapshots.
 */
@API(status = API.Status.INTERNAL)
public final class JournalMachine implements StateMachine {

  /** A table file ends with the entry that reaches this size. */
  public static final long MAX_FILE_BYTES = 64 << 20;

  private final LsmTree tree;
  private final PositionIndex order;
  private final Writers writers;
  private final EntityEvents events;
  private final EntitySnapshots snapshots;
  private final EntityStates states;
  private final EntityChunks chunks;
  private final EntityCopies copies;
  private final Consumers consumers;
  private final SliceOwnership shares;
  private final Restoring restoring;
  private final EntityWrites writes;
  private final StoredLayout layout;
  private final Erasure erasure;
  private final DownedMembers downed;
  private final GroupFiles.Helper helper;
  private final GroupFiles files;
  private final Duration spareLag;
  private long applied;
  private int featureLevel = FeatureLevel.INITIAL;

  public JournalMachine(Storage storage, GroupFiles.Helper helper, Duration spareLag) {

    this.tree = new LsmTree(storage, () -> new Compaction(helper::warn), EntityKeys::family);
    this.order = new PositionIndex(tree);
    this.writers = new Writers(tree);
    this.events = new EntityEvents(tree);
    this.snapshots = new EntitySnapshots(tree);
    this.states = new EntityStates(tree, order);
    this.chunks = new EntityChunks(tree, events, states, writers);
    this.copies = new EntityCopies(tree, order, events, snapshots, states);
    this.consumers = new Consumers(tree);
    this.layout = new StoredLayout(tree);
    this.erasure = new Erasure(tree, order, events, snapshots, states, writers);
    this.downed = new DownedMembers(tree);
    this.helper = helper;
    this.shares = new SliceOwnership(tree, order, () -> applied);
    this.restoring = new Restoring(tree, order, copies, shares, writers);
    this.writes = new EntityWrites(tree, order, writers, events, snapshots, restoring);
    this.files = new GroupFiles(storage, tree, helper);
    this.spareLag = spareLag;
  }

  public GroupFiles files() {
    return files;
  }

  /** Returns the journal's layout as far as this member has applied its log. Any thread. */
  public Layout layout() {
    return layout.layout();
  }

  /** Sets the one listener. Any thread. */
  public void onWrite(WriteListener listener) {
    order.onWrite(listener);
  }

  /** Closes the files. No other thread may still use them. */
  public void close() throws IOException {
    tree.close();
  }

  @Override
  public Duration spareLag() {
    return spareLag;
  }

  @Override
  public void featureLevelIs(int level) {
    featureLevel = level;
    order.indexIds(level >= FeatureLevel.LEVEL_2);
    tree.limitFileSize(level >= FeatureLevel.LEVEL_2 ? MAX_FILE_BYTES : Long.MAX_VALUE);
  }

  @Override
  public boolean allowsBootstrap() {
    return helper.allowsBootstrap();
  }

  @Override
  public Optional<String> fault(byte[] command, int level) {
    try {
      for (byte[] encoded : ((Changes) Journal.CODEC.message(command)).all()) {
        Object change = Journal.CODEC.message(encoded);
        if (!(change instanceof Change)) {
          return Optional.of(change.getClass().getSimpleName() + " is not a change");
        }
        if (change instanceof SetConsumer && level < FeatureLevel.LEVEL_1
            || change instanceof Admin.Operation it && level < it.requiredFeatureLevel()
            || change instanceof SaveChunk && level < FeatureLevel.LEVEL_2) {
          return Optional.of(Journal.NEEDS_UPGRADE);
        }
      }

      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(e.getMessage());
    }
  }

  private boolean isUnused() throws IOException {
    return layout.initialGroups() == 0 && !restoring.use().hasData();
  }

  /**
   * No client may come before {@link Admin.ExpectRestore}, even if it is unaware of the restore.
   */
  @Override
  public boolean takesOver(ReplicatedLog.Request request, int level) {
    try {
      boolean isEarly =
          level >= FeatureLevel.LEVEL_3
              && isUnused()
              && helper.expectsRestore()
              && Restoring.isOfClient(request);
      if (isEarly) {
        request.replyTo().tell(new ReplicatedLog.Refused(request.id(), Restoring.IN_PROGRESS));
      }
      return isEarly;
    } catch (IOException e) {
      throw files.failure(e);
    }
  }

  /** Captures the state for a backup. */
  public TreeCopy copy() {
    try {
      if (restoring.isInProgress() || applied < files.restoredIndex()) {
        throw new IllegalStateException("it is being restored or repaired");
      }
      return new TreeCopy(tree.copy(), files);
    } catch (IOException e) {
      throw files.failure(e);
    }
  }

  @Override
  public byte[] apply(long index, byte[] command) {
    applied = index;
    if (files.contains(index)) {
      // Nobody awaits the reply: this member's own proposals come after all committed entries.
      return new byte[0];
    }
    try {
      var answers = new ArrayList<byte[]>();
      for (byte[] change : ((Changes) Journal.CODEC.message(command)).all()) {
        answers.add(Journal.CODEC.bytes(apply((Change) Journal.CODEC.message(change))));
      }
      return Journal.CODEC.bytes(new Answers(answers));
    } catch (IOException e) {
      throw files.failure(e);
    }
  }

  private Object apply(Change change) throws IOException {
    if (change.equals(AdvancePosition.CHECKPOINT)) {
      order.pass(0); // rewrites a key, so that the snapshot has a file that reaches this entry
      shares.dropCursor();
      files.requestSnapshot();
      return new Highest(applied);
    }
    if (change instanceof DeleteEvents
        || change instanceof DeleteSnapshots
        || change instanceof SaveState
        || change instanceof SetConsumer
        || change instanceof Erase
        || change instanceof Split.End) {
      files.garbageAt(applied);
    }
    Optional<Object> obstacle = elsewhere(change);
    if (obstacle.isEmpty()) {
      obstacle = restoring.obstacle(change).map(Object.class::cast);
    }
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    return switch (change) {
      case Claim claim -> claim(claim);
      case Append append -> writes.append(append);
      case DeleteEvents(var id, long writer, long upTo) -> writes.deleteEvents(id, writer, upTo);
      case SaveState state when chunks.wereErased(state) ->
          new Refused(state.id() + " was erased while its state was being written");
      case SaveState state -> {
        Optional<Refused> other = beginServing(state.groups());
        yield other.isPresent() ? other.get() : states.save(state, featureLevel);
      }
      case AdvancePosition(long position) -> {
        order.pass(position);
        yield new Done();
      }
      case SaveChunk chunk -> chunks.save(chunk, restoring.isInProgress());
      case SavePart part -> writes.save(part);
      case DeleteSnapshots(var id, long writer, var range) ->
          writes.deleteSnapshots(id, writer, range);
      case SetConsumer it -> consumers.apply(it, featureLevel);
      case Restoration part -> restoring.apply(part);
      case Split.Expect first -> {
        Optional<Refused> other = layout.begin(first.groups());
        yield other.isPresent() ? other.get() : shares.apply(first);
      }
      case Split.Step step -> {
        Object standing = shares.apply(step);
        writers.reload();
        yield standing;
      }
      case Admin.Operation operation -> administer(operation);
    };
  }

  private Object administer(Admin.Operation operation) throws IOException {
    return switch (operation) {
      case Admin.Down it -> downed.apply(it);
      case Register it -> layout.apply(it);
      case Admin.Forced(var lost) -> {
        layout.apply(new Admin.Amend(Layout.of(lost)));
        order.skipLostPositions();
        writers.voidClaims();
        yield new Done();
      }
      case Admin.Amend it -> {
        if (layout.apply(it)) {
          order.skipLostPositions();
        }
        yield layout();
      }
      case StartAfter(var gap) -> {
        if (layout.initialGroups() == 0 && order.isEmpty()) {
          order.gaps(List.of(gap));
        }
        yield new Done();
      }
      case Admin.ExpectRestore(int groups) -> {
        if (isUnused()) {
          restoring.expect();
          layout.begin(groups);
          layout.apply(new Admin.Amend(Layout.ofRestore(0)));
        }
        yield new Done();
      }
      case RestoreGaps it -> restoring.apply(it);
      // The new group may already have deleted events that a compaction has dropped here.
      case Erase it when shares.isGiving(it.slices()) ->
          new Refused(it.id() + " is moving to a new group: erase it when the split has completed");
      case Erase it -> erasure.apply(it);
    };
  }

  /** Returns the redirection, if this group does not serve the request's slices. */
  private Optional<Object> elsewhere(Object asked) {
    return asked instanceof OfSlices it ? shares.obstacle(it.slices()) : Optional.empty();
  }

  /** A group beyond the initial ones has slices only from a split, unless its log was lost. */
  private Optional<Refused> beginServing(int initialGroups) {
    boolean lacksSlices = helper.group() >= initialGroups && shares.standing().taking().isEmpty();
    return layout
        .begin(initialGroups)
        .or(() -> Optional.of(new Refused(SliceOwnership.LOST)).filter(any -> lacksSlices));
  }

  private Object claim(Claim claim) throws IOException {
    Optional<Refused> other = beginServing(claim.groups());
    if (other.isPresent()) {
      return other.get();
    }
    var keys = new EntityKeys(claim.id());
    Head head = events.head(keys);
    long token = writers.grant(claim, keys, head, featureLevel);
    return new Claimed(head.highest(), snapshots.newest(keys, Range.ANY), applied, token);
  }

  @Override
  public byte[] query(byte[] query) {
    try {
      return Journal.CODEC.bytes(answer((Query) Journal.CODEC.message(query)));
    } catch (IOException e) {
      throw files.failure(e);
    }
  }

  private Object answer(Query question) throws IOException {
    if (restoring.isInProgress()
        && !(question instanceof ReadGroups
            || question instanceof ReadRestore
            || question instanceof Admin.ReadUse
            || question instanceof ReadFiles
            || question instanceof ReadCatalog
            || question instanceof Admin.ReadDowned
            || question instanceof Split.Look)) {
      throw new IllegalStateException(Restoring.IN_PROGRESS);
    }
    Optional<Object> obstacle = elsewhere(question);
    return obstacle.isPresent() ? obstacle.get() : read(question);
  }

  Object read(Query question) throws IOException {
    return switch (question) {
      case Split.Look it -> shares.answer(it);
      case ReadFiles any -> new Files(files.offer());
      case ReadGroups any -> new GroupsBegun(layout.initialGroups());
      case ReadCatalog any ->
          new Catalog(layout(), order.gaps(), consumers.all(), writers.lastToken());
      case Admin.ReadDowned any -> downed.read();
      case PlanErasure it -> erasure.plan(it);
      case ReadEntities it -> copies.read(it, consumers.needed());
      case Admin.ReadUse any -> restoring.use();
      case ReadRestore(long backup) -> restoring.look(backup);
      case ReadState(var id) -> states.read(id);
      case ReadHighest(var id) -> new Highest(events.head(new EntityKeys(id)).highest());
      case ReadOrder it -> order.read(it, content(it.kind()));
      case ReadChunk it -> chunks.read(it);
      case ReadEvents it -> events.read(it);
      case FindSnapshot(var id, var range) -> snapshots.newest(new EntityKeys(id), range);
      case ReadPart(var id, var snapshot, int part) ->
          snapshots.part(new EntityKeys(id), snapshot, part);
    };
  }

  private PositionIndex.Content content(Kind kind) throws IOException {
    return switch (kind) {
      case IDS, STATE_IDS -> (id, number, position) -> Optional.of(new byte[0]);
      case STATES -> (id, number, position) -> Optional.of(states.read(id).bytes());
      case EVENTS -> {
        var needed = consumers.needed();
        yield (id, number, position) -> events.find(id, number, position, needed);
      }
    };
  }

  // Raft snapshots

  @Override
  public byte[] snapshot() {
    throw new UnsupportedOperationException(
        "snapshot() is not supported: the journal writes its snapshots with beginSnapshot()");
  }

  @Override
  public long maxCatchUpBytes() {
    return files.maxCatchUpBytes();
  }

  @Override
  public boolean wantsSnapshot() {
    return files.wantsSnapshot(applied);
  }

  @Override
  public SnapshotWriter beginSnapshot() {
    return files.beginSnapshot(applied);
  }

  @Override
  public void snapshotSaved() {
    try {
      files.snapshotSaved();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean isReadyFor(InputStream snapshot) throws IOException {
    return files.isReadyFor(snapshot.readAllBytes());
  }

  @Override
  public void restore(byte[] snapshot) {
    restoring.forget();
    try {
      applied = files.restore(snapshot);
      shares.reload();
      writers.reload();
      layout.reload();
    } catch (IOException e) {
      throw files.failure(e);
    }
  }
}
