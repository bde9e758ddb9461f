package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * Finds out before an election whether all members support feature level 4. A group that starts
 * from disks of a lower level must raise it first, or {@link TokenFloor} could not lift the tokens
 * before the leader issues one.
 */
@API(status = API.Status.INTERNAL)
public final class LevelPoll {

  /** How long a quorum waits for the other members. */
  public static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private final Server server;
  private final SortedMap<NodeId, Integer> levels = new TreeMap<>();
  private OptionalLong deadline = OptionalLong.empty();
  private boolean hasAsked;

  LevelPoll(Server server) {
    this.server = server;
  }

  void hear(Letter letter) {
    levels.put(letter.from(), letter.level());
  }

  /** Asks the members that have not answered, and returns whether to keep waiting for them. */
  boolean ask(long now) {
    hasAsked = true;
    List<NodeId> awaited = awaited();
    var answered = new TreeSet<>(server.members().all());
    answered.removeAll(awaited);
    if (deadline.isEmpty() && server.electing().isMetBy(answered)) {
      deadline = OptionalLong.of(now + MAX_WAIT.toNanos());
    }
    awaited.forEach(it -> server.send(it, new Letter.AskLimits())); // each letter has the level
    return !awaited.isEmpty() && now < deadline.orElse(Long.MAX_VALUE);
  }

  boolean isUnanimous() {
    return !hasOlderMember() && awaited().isEmpty();
  }

  /** Returns the members whose answers could still change the result. */
  List<NodeId> awaited() {
    return hasOlderMember()
        ? List.of()
        : server.members().all().stream()
            .filter(it -> !it.equals(server.self) && !levels.containsKey(it))
            .toList();
  }

  List<Missing> missing() {
    String why =
        "has not answered. After an upgrade with a full stop, a quorum waits %d s for it"
            .formatted(MAX_WAIT.toSeconds());
    return hasAsked ? awaited().stream().map(it -> new Missing(it, why)).toList() : List.of();
  }

  private boolean hasOlderMember() {
    return server.members().all().stream()
        .anyMatch(it -> levels.getOrDefault(it, FeatureLevel.LEVEL_4) < FeatureLevel.LEVEL_4);
  }
}
