package dev.troupe.clusterjournal.runtime;

import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.actor.PerSystem;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;

/** The groups that this node leads. Thread-safe. */
final class LedGroups {
  private static final PerSystem<LedGroups> INSTANCE = new PerSystem<>(system -> new LedGroups());

  /** A leader counts from this many reports in one term, so a series of elections moves nothing. */
  private static final int MIN_REPORTS = 4;

  private record Group(int number, long term, long reports, Standing splits) {
    boolean has(int slice, int initialGroups) {
      Slices initial =
          splits
              .taking()
              .map(it -> it.share().slices())
              .orElse(Slices.ofGroup(number, initialGroups));
      return initial.has(slice)
          && splits.taking().stream().allMatch(it -> it.whole())
          && splits.given().stream().noneMatch(it -> it.slices().has(slice));
    }
  }

  private final Map<Integer, Group> groups = new TreeMap<>();

  private LedGroups() {}

  static LedGroups of(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Takes the report that each replica makes once a second. */
  synchronized void update(int group, Status status, Standing splits) {
    Group before = groups.remove(group);
    if (status.role() == Role.LEADER) {
      long earlier = before != null && before.term() == status.term() ? before.reports() : 0;
      groups.put(group, new Group(group, status.term(), earlier + 1, splits));
    }
  }

  synchronized boolean includes(int slice, int initialGroups) {
    return groups.values().stream()
        .anyMatch(it -> it.reports() >= MIN_REPORTS && it.has(slice, initialGroups));
  }
}
