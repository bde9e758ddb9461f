package dev.troupe.consensus.replicatedlog;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongUnaryOperator;
import org.apiguardian.api.API;

/**
 * The state that a group replicates. Each member has an instance, and applies the same commands in
 * the same order.
 *
 * <p>It must be deterministic: its state and replies may depend only on the commands, and never on
 * clocks, randomness, the node or the iteration order of a hash table. To reject a command, return
 * a reply that says so. One actor at a time calls it. It must not block or compute for long,
 * because that delays the group's heartbeats and occupies one of the node's few threads.
 *
 * <p>For a large state, implement the streaming methods {@link #beginSnapshot} and {@link
 * #restore(InputStream)}. By default they call {@link #snapshot} and {@link #restore(byte[])}.
 *
 * <p>An exception stops the member, unless the method says otherwise. An exception in {@link
 * #apply} stops every member at the same entry, and again after each restart, because the entry is
 * committed. The group is then unavailable until its members run a build that can apply it.
 */
public interface StateMachine {

  /**
   * Sets the limits that {@link #apply} must enforce from now on. They come from the log, so all
   * members have the same limits at each index. Limits read from local settings would let members
   * diverge.
   *
   * @param limits those of {@link ReplicatedLogSettings#withLimits}, until {@link
   *     ReplicatedLog.ChangeRules} changes them
   */
  default void follow(SortedMap<String, Long> limits) {
    // Most state machines have no limits.
  }

  /**
   * Sets the group's {@link FeatureLevel}, which is {@link FeatureLevel#INITIAL} until the first
   * call. Every member calls this at the same log index, so {@link #apply} may depend on the level.
   * It is also called before {@link #restore(InputStream)} if the snapshot has another level.
   */
  default void featureLevelIs(int level) {
    // Most state machines behave the same at every level.
  }

  /**
   * Returns whether this member may start a new group together with the other initial voters. It is
   * asked repeatedly while the member's log is blank. Return false while the group may exist
   * elsewhere; the member then waits for its leader.
   *
   * <p>This is not a veto. The member still confirms that it is blank, so the initial voters that
   * return true start the group if they are an election quorum.
   */
  default boolean allowsBootstrap() {
    return true;
  }

  /**
   * Validates a command before the leader appends it. Reject every command that would make {@link
   * #apply} throw, such as one that cannot be decoded.
   *
   * @return the reason for rejecting the command, or empty if it can be applied
   */
  default Optional<String> fault(byte[] command) {
    return Optional.empty();
  }

  /**
   * Validates a command as {@link #fault(byte[])} does. Override this variant to reject commands
   * that need a higher {@link FeatureLevel}.
   *
   * @param featureLevel the level at which the command would be applied. It may be higher than the
   *     one last passed to {@link #featureLevelIs}, because a new leader may still be replaying
   */
  default Optional<String> fault(byte[] command, int featureLevel) {
    return fault(command);
  }

  /** Returns whether the leader may raise the group to this level, given the applied state. */
  @API(status = API.Status.INTERNAL)
  default boolean allowsFeatureLevel(int level) {
    return true;
  }

  /**
   * Adapts a state that was restored from a backup to its new group.
   *
   * @param firstToken higher than every fencing token that was issued before the restore
   */
  @API(status = API.Status.INTERNAL)
  default void continueAfterRestore(long firstToken) {
    // Most state machines have no tokens or leases.
  }

  /**
   * Skips the fencing tokens that lost entries may have issued.
   *
   * @param skip maps the last token of each counter to the one after which it continues
   */
  @API(status = API.Status.INTERNAL)
  default void skipTokens(LongUnaryOperator skip) {
    // Most state machines have no tokens.
  }

  /**
   * Returns a command of its own that lifts its fencing tokens, as {@code TokenFloor} describes.
   * Without one, {@link #skipTokens} does that.
   */
  @API(status = API.Status.INTERNAL)
  default Optional<byte[]> commandThatLiftsTokens(long clock) {
    return Optional.empty();
  }

  /** Returns whether a restore would overwrite data of the application. */
  @API(status = API.Status.INTERNAL)
  default boolean hasApplicationData() {
    return false;
  }

  /** Receives each configuration when it is applied, and that of a snapshot after the restore. */
  @API(status = API.Status.INTERNAL)
  default void membersAre(Members members) {
    // Most state machines do not depend on their members.
  }

  /**
   * Offers a valid command that the leader would append, or a query that is ready to be answered.
   *
   * @param featureLevel as for {@link #fault(byte[], int)}
   * @return true if the state machine will reply to it. The member then does nothing with it
   */
  @API(status = API.Status.INTERNAL)
  default boolean takesOver(ReplicatedLog.Request request, int featureLevel) {
    return false;
  }

  /** Tells the leader when it has applied all earlier entries, and when it steps down. */
  @API(status = API.Status.INTERNAL)
  default void leads(boolean isLeader) {
    // Most state machines do the same on all members.
  }

  /**
   * Returns a command as its client has sent it, if {@link #takesOver} has added something to it.
   * Sessions recognize a retry by these bytes, and {@code max-command-bytes} applies to them.
   */
  @API(status = API.Status.INTERNAL)
  default byte[] asSent(byte[] command) {
    return command;
  }

  /**
   * Applies a committed command.
   *
   * @param index the log index of the command; it increases, with gaps
   * @return the reply, which is also returned for a retry of the command
   */
  byte[] apply(long index, byte[] command);

  /**
   * Returns whether anything in the state expires, such as a lease. If so, entries carry the group
   * time and {@link #timeIs} receives it, so all members expire the same things at the same index.
   */
  default boolean needsTime() {
    return false;
  }

  /**
   * Advances the group time, and expires what is due. It is called before a command with a later
   * timestamp is applied, and at least once when {@link #nextDue} has passed.
   *
   * @param millis the group time in milliseconds. It never decreases, and never advances faster
   *     than the leader's clock. It falls behind real time while there is no leader, and at each
   *     change of leader
   */
  default void timeIs(long millis) {
    // Most state machines need no time.
  }

  /** Returns the group time of the next expiry, or {@link Long#MAX_VALUE} if there is none. */
  default long nextDue() {
    return Long.MAX_VALUE;
  }

  /**
   * Returns how long a busy leader may hold entries back from followers that the quorum does not
   * need. They then receive larger batches, which saves messages and fsyncs. If a needed follower
   * stalls, commands are delayed once by about this long.
   */
  default Duration spareLag() {
    return Duration.ZERO;
  }

  /**
   * Returns whether the leader announces a commit at once only to the followers that await it: see
   * {@link AwaitedTopics}. The others learn of it with their next entries or heartbeat. Otherwise
   * the leader announces each commit to all followers, if the state machine {@link #needsTime}.
   */
  @API(status = API.Status.INTERNAL)
  default boolean announcesCommitsOnDemand() {
    return false;
  }

  /**
   * Returns whether something might expire during {@code leader-timeout}, which then does not
   * apply. It is asked for each message, and may differ between members.
   */
  @API(status = API.Status.INTERNAL)
  default boolean needsFastFailover() {
    return false;
  }

  /**
   * Returns whether the leader may send fewer heartbeats while the group is idle. That suits only a
   * group without bounded-staleness reads, in which nobody acts on the leader's lease.
   */
  @API(status = API.Status.INTERNAL)
  default boolean allowsIdleHeartbeats() {
    return false;
  }

  /** Returns the topics that were touched since the last call. It is called after each commit. */
  @API(status = API.Status.INTERNAL)
  default List<String> takeTouchedTopics() {
    return List.of();
  }

  /**
   * Returns how many bytes of the log may now stay on disk for a lagging member, which then needs
   * no snapshot. The default is 0, because the snapshot of a state in memory is cheap to send.
   */
  @API(status = API.Status.INTERNAL)
  default long maxCatchUpBytes() {
    return 0;
  }

  /** Answers a query without changing the state. An exception rejects only this query. */
  byte[] query(byte[] query);

  /** Serializes the whole state. */
  byte[] snapshot();

  /**
   * Captures the current state, to be serialized later on another thread. Commands wait only for
   * this method, so an immutable state can simply keep its root. The default calls {@link
   * #snapshot}, which takes time in proportion to the size of the state.
   */
  default SnapshotWriter beginSnapshot() {
    byte[] all = snapshot();
    return to -> to.write(all);
  }

  /**
   * Returns a new, empty instance into which each snapshot is restored as a test, on another
   * thread. If that fails, the snapshot is discarded and the log is not truncated. Implement this
   * for a state that is only in memory, and {@link SnapshotWriter#verify} for any other.
   *
   * <p>The default is empty, because restoring a second instance would damage a state that is kept
   * in files or a database.
   */
  default Optional<StateMachine> emptyCopy() {
    return Optional.empty();
  }

  /**
   * Returns whether this member should take a snapshot now, although none is due by the size of the
   * log. It is asked after entries were applied, and may differ between members.
   */
  default boolean wantsSnapshot() {
    return false;
  }

  /**
   * Called when the latest snapshot is durable. Keep the files of that snapshot and of the previous
   * one, which is the fallback if the latest is damaged. Older files may be deleted.
   */
  default void snapshotSaved() {
    // Most state machines have no files of their own.
  }

  /**
   * Returns whether {@link #restore(InputStream)} can take this snapshot from the leader now. If
   * the snapshot refers to files, return false until this node has copied them. The member lags in
   * the meantime, and this is called again each time the leader resends the snapshot.
   */
  default boolean isReadyFor(InputStream snapshot) throws IOException {
    return true;
  }

  /** Replaces the whole state by a snapshot. */
  void restore(byte[] snapshot);

  /** Replaces the whole state by a snapshot, which extends to the end of the stream. */
  default void restore(InputStream snapshot) throws IOException {
    restore(snapshot.readAllBytes());
  }

  /** The state as {@link #beginSnapshot} captured it. */
  @FunctionalInterface
  interface SnapshotWriter {

    /**
     * Serializes the state. It is called at most once, on another thread, while further commands
     * are applied. If it throws, the snapshot is discarded and the log is not truncated.
     */
    void writeTo(OutputStream to) throws IOException;

    /**
     * Checks that the bytes written by {@link #writeTo} can be restored, without changing the state
     * machine. It runs on the same thread, before the snapshot is saved. If it throws, the snapshot
     * is discarded and the log is not truncated. The default checks nothing.
     */
    default void verify(InputStream written) throws IOException {
      // Only the state machine knows its format.
    }
  }
}
