package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Answers;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.replicatedlog.StateMachine.SnapshotWriter;
import dev.troupe.consensus.state.CborRecords.UnknownRecordException;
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
 * Connects a group to Raft. It decodes commands for {@link GroupState} and queries for {@link
 * GroupQueries}, and leaves snapshots to {@link GroupFiles}.
 */
@API(status = API.Status.INTERNAL)
public final class JournalMachine implements StateMachine {

  /** A table file ends with the entry that reaches this size. */
  public static final long MAX_FILE_BYTES = GroupState.MAX_FILE_BYTES;

  private final GroupState state;
  private final GroupQueries queries;
  private final GroupFiles.Helper helper;
  private final GroupFiles files;
  private final Duration spareLag;

  public JournalMachine(Storage storage, GroupFiles.Helper helper, Duration spareLag) {
    this.state = new GroupState(storage, helper);
    this.queries = new GroupQueries(state);
    this.helper = helper;
    this.files = state.files;
    this.spareLag = spareLag;
  }

  public GroupFiles files() {
    return files;
  }

  /**
   * Returns the journal's layout as far as this member has applied its log. It includes the groups
   * that this one redirects to, since they register themselves only later. Any thread.
   */
  public Layout layout() {
    return state.layout.layout().with(state.ownership.receivers());
  }

  /** Returns the state of the group's splits. Any thread. */
  public Standing splits() {
    return state.ownership.standing();
  }

  /** Sets the one listener. Any thread. */
  public void onWrite(WriteListener listener) {
    state.positions.onWrite(listener);
  }

  /** Closes the files. No other thread may still use them. */
  public void close() throws IOException {
    state.tree.close();
  }

  @Override
  public Duration spareLag() {
    return spareLag;
  }

  @Override
  public boolean allowsIdleHeartbeats() {
    return true;
  }

  @Override
  public void featureLevelIs(int level) {
    state.featureLevelIs(level);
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
            || change instanceof SaveChunk && level < FeatureLevel.LEVEL_2
            || (change instanceof RowRequests.Write || change instanceof RowRequests.Restore)
                && level < FeatureLevel.LEVEL_4) {
          return Optional.of(Code.NEEDS_UPGRADE.attachTo(Journal.NEEDS_UPGRADE));
        }
      }

      return Optional.empty();
    } catch (RuntimeException e) {
      Code code = e instanceof UnknownRecordException ? Code.UNKNOWN_REQUEST : Code.OTHER;
      return Optional.of(code.attachTo(e.getMessage()));
    }
  }

  /**
   * No client may come before {@link Admin.ExpectRestore}, even if it is unaware of the restore.
   */
  @Override
  public boolean takesOver(ReplicatedLog.Request request, int level) {
    try {
      boolean isEarly =
          level >= FeatureLevel.LEVEL_3
              && state.isUnused()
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

  /** The files and the backups follow the commands, so every change must be one. */
  @Override
  public Optional<byte[]> commandThatLiftsTokens(long clock) {
    byte[] lift = Journal.CODEC.bytes(new Admin.LiftTokens(clock));
    return Optional.of(Journal.CODEC.bytes(new Changes(List.of(lift))));
  }

  /** Captures the state for a backup. */
  public TreeCopy copy() {
    try {
      if (state.restoring.isInProgress() || state.applied < files.restoredIndex()) {
        throw new IllegalStateException("it is being restored or repaired");
      }
      return new TreeCopy(state.tree.copy(), files);
    } catch (IOException e) {
      throw files.failure(e);
    }
  }

  @Override
  public byte[] apply(long index, byte[] command) {
    state.applied = index;
    if (files.contains(index)) {
      // Nobody awaits the reply: this member's own proposals come after all committed entries.
      return new byte[0];
    }
    try {
      var answers = new ArrayList<byte[]>();
      for (byte[] change : ((Changes) Journal.CODEC.message(command)).all()) {
        answers.add(Journal.CODEC.bytes(state.apply((Change) Journal.CODEC.message(change))));
      }
      return Journal.CODEC.bytes(new Answers(answers));
    } catch (IOException e) {
      throw files.failure(e);
    }
  }

  @Override
  public byte[] query(byte[] query) {
    try {
      return Journal.CODEC.bytes(queries.answer((Query) Journal.CODEC.message(query)));
    } catch (UnknownRecordException e) {
      throw new IllegalArgumentException(Code.UNKNOWN_REQUEST.attachTo(e.getMessage()), e);
    } catch (IOException e) {
      throw files.failure(e);
    }
  }

  Object read(Query query) throws IOException {
    return queries.read(query);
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
    return files.wantsSnapshot(state.applied);
  }

  @Override
  public SnapshotWriter beginSnapshot() {
    return files.beginSnapshot(state.applied);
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
    try {
      state.restore(snapshot);
    } catch (IOException e) {
      throw files.failure(e);
    }
  }
}
