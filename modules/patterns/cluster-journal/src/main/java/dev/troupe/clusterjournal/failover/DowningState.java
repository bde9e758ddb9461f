package dev.troupe.clusterjournal.failover;

import dev.troupe.core.cluster.Lasting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which members to down, so that the rest can all reach each other. Members are identified
 * by their uids. The deciding member always stays, since it has a majority of the journal.
 */
final class DowningState {

  /** A gap between two observations that is this long means that this node is overloaded. */
  private static final Duration OWN_PAUSE = Duration.ofMillis(500);

  /** In a large cluster this node monitors only some members, and relies on this many others. */
  private static final int WITNESSES = 3;

  /** A group that has no leader for longer than this has lost its majority. */
  private static final Duration ELECTION = Duration.ofSeconds(2);

  /** An unreachable member blocks all joins and removals, even if it responds to Raft. */
  private static final Duration MAX_UNREACHABLE = Duration.ofMinutes(1);

  /** The observer's failure detector reports the subject as unreachable. */
  record Suspicion(long observer, long subject) {

    boolean involves(long member) {
      return observer == member || subject == member;
    }
  }

  /**
   * @param members those that are not downed, oldest first
   * @param up those of them whose status is up. Others have no shards yet, or are leaving
   */
  record View(List<Long> members, List<Long> up, List<Suspicion> suspicions) {}

  private final long self;
  private final DowningSettings settings;

  // Each with the time since which it has been observed without interruption
  private final Map<Suspicion, Duration> suspicions = new LinkedHashMap<>();
  private final Map<Long, Duration> failed = new LinkedHashMap<>();

  private final Lasting leaderless = new Lasting();
  private List<Long> members = List.of();
  private Duration now;
  private Duration cautiousUntil;
  private Duration suspendedUntil;

  DowningState(long self, DowningSettings settings, Duration now) {
    this.self = self;
    this.settings = settings;
    this.now = now;
    this.cautiousUntil = now;
    this.suspendedUntil = now;
  }

  /** Call this several times per second. */
  void observe(View view, Duration time) {
    boolean wasPaused = time.minus(now).compareTo(OWN_PAUSE) > 0;
    now = time;
    if (wasPaused) {
      suspicions.clear();
    }
    // Shards move after a change of members, and that load must not get the next member downed.
    if (wasPaused
        || view.members().size() != members.size()
        || !members.containsAll(view.members())) {
      cautiousUntil = now.plus(settings.cautiousFor());
    }
    members = view.members();
    var current =
        view.suspicions().stream()
            .filter(it -> members.contains(it.observer()) && members.contains(it.subject()))
            .toList();
    track(suspicions, current);
    track(failed, view.up().stream().filter(this::hasFailed).toList());
  }

  /** Suspends decisions during and after an outage, because links never return all at once. */
  void observeGroup(boolean hasLeader, Predicate<List<Long>> isQuorum) {
    var reachable = members.stream().filter(it -> !isSuspectedHere(it)).toList();
    if (leaderless.lasts(!hasLeader, ELECTION, now) || !isQuorum.test(reachable)) {
      suspendedUntil = now.plus(settings.reconnectTimeout());
    }
  }

  private <K> void track(Map<K, Duration> since, List<K> current) {
    since.keySet().retainAll(current);
    current.forEach(it -> since.putIfAbsent(it, now));
  }

  private boolean hasFailed(long member) {
    return isSuspectedHere(member)
        || member != self
            && suspicions.keySet().stream().filter(it -> it.subject() == member).count()
                >= WITNESSES;
  }

  private boolean isSuspectedHere(long member) {
    return suspicions.containsKey(new Suspicion(self, member));
  }

  /** Returns whether it is time to {@link #decide}. */
  boolean isDue() {
    return now.compareTo(suspendedUntil) >= 0
        && !(clearlyFailed().isEmpty() && lastingSuspicions().isEmpty());
  }

  /** Waits for the most recent failure too, so that one decision covers a whole partition. */
  private Collection<Long> clearlyFailed() {
    boolean isClear =
        now.compareTo(cautiousUntil) >= 0
            && failed.values().stream().allMatch(since -> hasLasted(since, settings.stableAfter()));
    return isClear ? failed.keySet() : List.of();
  }

  private List<Suspicion> lastingSuspicions() {
    return suspicions.keySet().stream()
        .filter(it -> hasLasted(suspicions.get(it), settings.cautiousStableAfter()))
        .toList();
  }

  private boolean hasLasted(Duration since, Duration time) {
    return now.minus(since).compareTo(time) >= 0;
  }

  /**
   * Returns the members to down. It is empty if no choice leaves the journal a quorum.
   *
   * @param voters the members that are voters of the deciding group
   * @param isQuorum whether these members include a quorum of that group
   * @param responding the members that respond to this leader's Raft messages
   */
  List<Long> decide(
      Collection<Long> voters, Predicate<List<Long>> isQuorum, Collection<Long> responding) {
    Comparator<Long> votersFirst = Comparator.comparing(it -> !voters.contains(it));
    Comparator<Long> bestConnectedFirst =
        Comparator.comparingLong(
            member -> suspicions.keySet().stream().filter(it -> it.involves(member)).count());
    return Stream.of(
            survivors(bestConnectedFirst.thenComparing(votersFirst), clearlyFailed()),
            survivors(votersFirst.thenComparing(bestConnectedFirst), List.of()))
        .filter(kept -> isQuorum.test(kept.stream().filter(it -> !isSuspectedHere(it)).toList()))
        .findFirst()
        .map(
            kept ->
                members.stream()
                    .filter(it -> !kept.contains(it))
                    .filter(it -> !(responding.contains(it) && hasRecentSuspicionWithSelf(it)))
                    .toList())
        .orElse(List.of());
  }

  /** Responses refute such a suspicion, but say nothing about a link between two other members. */
  private boolean hasRecentSuspicionWithSelf(long member) {
    return Stream.of(new Suspicion(self, member), new Suspicion(member, self))
        .map(suspicions::get)
        .anyMatch(since -> since != null && !hasLasted(since, MAX_UNREACHABLE));
  }

  /** Keeps each member in turn, unless it has a lasting suspicion with one that is kept. */
  private List<Long> survivors(Comparator<Long> preference, Collection<Long> excluded) {
    List<Suspicion> lasting = lastingSuspicions();
    var kept = new ArrayList<>(List.of(self));
    for (long member : members.stream().sorted(preference).toList()) {
      boolean isConnected =
          lasting.stream()
              .filter(it -> it.involves(member))
              .noneMatch(it -> kept.contains(it.observer()) || kept.contains(it.subject()));
      if (member != self && isConnected && !excluded.contains(member)) {
        kept.add(member);
      }
    }
    return kept;
  }
}
