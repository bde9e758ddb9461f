package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.ask.Asks;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** Checks that a simulated group returns to full health after its faults have ended. */
public final class GroupHealth {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private GroupHealth() {}

  /** Runs until the group has a leader, every voter can vote, and every member has caught up. */
  public static void await(Simulation sim, String group) {
    Duration deadline = sim.runUntilFaultsEnd().time().plus(TIMEOUT);
    long required = statuses(sim, group).stream().mapToLong(Status::commit).max().orElse(0);
    Optional<String> problem;
    do {
      problem = problem(statuses(sim, group), required);
    } while (problem.isPresent() && sim.time().compareTo(deadline) < 0);
    if (problem.isPresent()) {
      throw new AssertionError(
          "full health did not return within %s: %s".formatted(TIMEOUT, problem.get()));
    }
  }

  private static Optional<String> problem(List<Status> statuses, long required) {
    var leaders = statuses.stream().filter(status -> status.role() == Role.LEADER).toList();
    if (leaders.size() != 1) {
      return Optional.of("there are " + leaders.size() + " leaders");
    }
    Status leader = leaders.getFirst();
    if (!leader.missing().isEmpty()) {
      return Optional.of("members without a vote: " + leader.missing());
    }
    return leader.followers().stream()
        .filter(follower -> follower.match() < required || follower.roundTrip().isEmpty())
        .findFirst()
        .map(follower -> "a follower is silent or behind index " + required + ": " + follower);
  }

  private static List<Status> statuses(Simulation sim, String group) {
    List<Status> statuses = new ArrayList<>();
    for (SimulatedNode node : sim.nodes()) {
      node.call(
          "status",
          system ->
              node.discovery()
                  .peers(ReplicatedLog.key(group))
                  .find(node.id())
                  .ifPresent(
                      member ->
                          Asks.get(system)
                              .ask(
                                  member,
                                  (ActorRef<Reply> to) -> new GetStatus(0, to),
                                  POLL_INTERVAL)
                              .thenAccept(reply -> statuses.add((Status) reply))));
    }
    sim.runFor(POLL_INTERVAL);
    return statuses;
  }
}
