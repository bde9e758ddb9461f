package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Admin.Erase;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Register;
import dev.troupe.clusterjournal.protocol.Admin.RestoreGaps;
import dev.troupe.clusterjournal.protocol.Admin.StartAfter;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Highest;
import dev.troupe.clusterjournal.protocol.Journal.OfSlices;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.Restoration;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.protocol.Split;
import dev.troupe.clusterjournal.state.EntityKeys.Head;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Applies changes to the claims, events, snapshots and states of a group's persistence ids, which
 * are in an LSM tree on this member's disk.
 */
final class GroupState {

  static final long MAX_FILE_BYTES = 64 << 20;

  final LsmTree tree;
  final PositionIndex positions;
  final Writers writers;
  final EntityEvents events;
  final EntitySnapshots snapshots;
  final EntityStates states;
  final EntityChunks chunks;
  final EntityCopies copies;
  final EntityRows rows;
  final Consumers consumers;
  final SliceOwnership ownership;
  final Restoring restoring;
  final EntityWrites writes;
  final StoredLayout layout;
  final Erasure erasure;
  final DownedMembers downed;
  final GroupFiles files;
  private final GroupFiles.Helper helper;

  /** The index of the last applied entry. */
  long applied;

  private int featureLevel = FeatureLevel.INITIAL;

  GroupState(Storage storage, GroupFiles.Helper helper) {
    this.tree = new LsmTree(storage, () -> new Compaction(helper::heldFor), EntityKeys::family);
    this.positions = new PositionIndex(tree);
    this.writers = new Writers(tree);
    this.events = new EntityEvents(tree);
    this.rows = new EntityRows(tree, events);
    this.snapshots = new EntitySnapshots(tree);
    this.states = new EntityStates(tree, positions);
    this.chunks = new EntityChunks(tree, events, states, writers);
    this.copies = new EntityCopies(tree, positions, events, snapshots, states);
    this.consumers = new Consumers(tree);
    this.layout = new StoredLayout(tree);
    this.erasure = new Erasure(tree, positions, events, snapshots, states, rows, writers);
    this.downed = new DownedMembers(tree);
    this.helper = helper;
    this.ownership = new SliceOwnership(tree, positions, () -> applied);
    this.restoring = new Restoring(tree, positions, copies, rows, ownership, writers);
    this.writes = new EntityWrites(tree, positions, writers, events, snapshots, rows, restoring);
    this.files = new GroupFiles(storage, tree, helper);
  }

  void featureLevelIs(int level) {
    featureLevel = level;
    positions.indexIds(level >= FeatureLevel.LEVEL_2);
    tree.limitFileSize(level >= FeatureLevel.LEVEL_2 ? MAX_FILE_BYTES : Long.MAX_VALUE);
  }

  void restore(byte[] snapshot) throws IOException {
    restoring.forget();
    applied = files.restore(snapshot);
    ownership.reload();
    writers.reload();
    layout.reload();
  }

  boolean hasRows() {
    return featureLevel >= FeatureLevel.LEVEL_4;
  }

  boolean isUnused() throws IOException {
    return layout.initialGroups() == 0 && !restoring.use().hasData();
  }

  Object apply(Change change) throws IOException {
    if (change.equals(AdvancePosition.CHECKPOINT)) {
      positions.pass(0); // rewrites a key, so that the snapshot has a file that reaches this entry
      ownership.dropCursor();
      files.requestSnapshot();
      return new Highest(applied);
    }
    if (change instanceof DeleteEvents
        || change instanceof DeleteSnapshots
        || change instanceof SaveState
        || change instanceof RowRequests.Write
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
      case Append append -> writes.append(append, List.of());
      case RowRequests.Write(var append, var changes) -> writes.append(append, changes);
      case DeleteEvents(var id, long writer, long upTo) -> writes.deleteEvents(id, writer, upTo);
      case SaveState state when chunks.wereErased(state) ->
          new Refused(state.id() + " was erased while its state was being written");
      case SaveState state -> {
        Optional<Refused> other = beginServing(state.groups());
        yield other.isPresent() ? other.get() : states.save(state, featureLevel);
      }
      case AdvancePosition(long position) -> {
        positions.pass(position);
        yield new Done();
      }
      case SaveChunk chunk -> chunks.save(chunk, restoring.isInProgress());
      case SavePart part -> writes.save(part);
      case DeleteSnapshots(var id, long writer, var range) ->
          writes.deleteSnapshots(id, writer, range);
      case SetConsumer it -> {
        helper.consumerMoved(it.name(), it.position());
        yield consumers.apply(it, featureLevel);
      }
      case Restoration part -> restoring.apply(part);
      case Split.Expect first -> {
        Optional<Refused> other = layout.begin(first.groups());
        yield other.isPresent() ? other.get() : ownership.apply(first);
      }
      case Split.Step step -> {
        Object standing = ownership.apply(step);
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
      case Admin.Forced(var lost, long tokenFloor) -> {
        layout.apply(new Admin.Amend(Layout.of(lost)));
        positions.skipLostPositions();
        writers.voidClaims(tokenFloor);
        yield new Done();
      }
      case Admin.LiftTokens(long clock) -> {
        writers.lift(clock);
        yield new Done();
      }
      case Admin.Amend it -> {
        if (layout.apply(it)) {
          positions.skipLostPositions();
        }
        yield layout.layout();
      }
      case StartAfter(var gap) -> {
        if (layout.initialGroups() == 0 && positions.isEmpty()) {
          positions.gaps(List.of(gap));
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
      case Erase it when ownership.isGiving(it.slices()) ->
          new Refused(it.id() + " is moving to a new group: erase it when the split has completed");
      case Erase it -> erasure.apply(it);
    };
  }

  /** Returns the redirection, if this group does not serve the request's slices. */
  Optional<Object> elsewhere(Object asked) {
    return asked instanceof OfSlices it ? ownership.obstacle(it.slices()) : Optional.empty();
  }

  /** A group beyond the initial ones has slices only from a split, unless its log was lost. */
  private Optional<Refused> beginServing(int initialGroups) {
    boolean lacksSlices =
        helper.group() >= initialGroups && ownership.standing().taking().isEmpty();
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
}
