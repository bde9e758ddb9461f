package dev.troupe.consensus.replicatedlog;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * What a client knows about a group's leader, and whom it asks while a member is silent. A wrong
 * guess only costs time. Whether a request may be sent again is up to the client. Thread-safe.
 *
 * @param <M> identifies a member
 */
@API(status = API.Status.INTERNAL)
public final class LeaderTracker<M> {

  /** The silence after which a client asks for the leader, and the interval between its rounds. */
  final Duration interval;

  private final Supplier<? extends Collection<M>> witnesses;
  private Optional<M> leader = Optional.empty();
  private long term;
  private long searchAt = Long.MIN_VALUE;

  /**
   * @param witnesses returns the members that may know the leader
   */
  public LeaderTracker(Duration interval, Supplier<? extends Collection<M>> witnesses) {
    this.interval = interval;
    this.witnesses = witnesses;
  }

  public synchronized Optional<M> leader() {
    return leader;
  }

  public synchronized void presume(Optional<M> member) {
    leader = member;
  }

  /** Forgets a member that failed a request, but keeps a leader that was learned since. */
  public synchronized void suspect(M member) {
    leader = leader.filter(it -> !it.equals(member));
  }

  /** Records that a member claims to lead, and returns whether its term is a new one. */
  public synchronized boolean confirm(M member, long itsTerm) {
    boolean isNew = itsTerm > term;
    leader = Optional.of(member);
    term = Math.max(term, itsTerm);
    return isNew;
  }

  /** Returns the members to ask for the leader: all of them, at most once per interval. */
  public synchronized List<M> search(long nowNanos) {
    if (nowNanos < searchAt) {
      return List.of();
    }
    searchAt = nowNanos + interval.toNanos();
    return List.copyOf(witnesses.get());
  }

  /** Returns the members to ask whether a silent one still leads. */
  List<M> witnessesOf(M member) {
    return witnesses.get().stream().filter(it -> !it.equals(member)).toList();
  }
}
