package dev.troupe.scenarios.raft;

import dev.troupe.consensus.quorum.Majority;
import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.RegistersRole;
import dev.troupe.node.RegistersRole.Parts;
import dev.troupe.node.Roles;
import dev.troupe.node.registers.Registers;
import dev.troupe.scenarios.stage.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The naive twins of the registers. */
final class Twins {

  private static final int NODES_OF_A_ZONE = 2;

  private Twins() {}

  /** Adds the twins to the job. */
  static Job of(Job job) {
    return job.twin(
            "followers", "each node serves reads from its local state", reading(LocalReads::new))
        .twin(
            "replicatedlog",
            "a write is acknowledged when only the leader has it",
            deciding(voters -> new LeaderOnlyQuorum(new Majority(voters))))
        .twin("watermark", "reads return uncommitted writes", reading(UncommittedReads::new))
        .twin(
            "snapshot",
            "the log is truncated before its snapshot is durable",
            members(Twins::lateSnapshots))
        .twin("order", "each node broadcasts its writes, without a log", forwarders(Twins::fanOut))
        .twin(
            "quorum",
            "a majority of the reachable nodes is a quorum",
            members(Twins::reachableMajority))
        .twin(
            "four-of-five",
            "four of five must agree",
            agreeing((all, some) -> some.size() >= Math.ceilDiv(all.size(), 2) + 1))
        .twin("every-zone", "a node of every zone must agree", agreeing(Twins::isInEveryZone))
        .twin("everybody", "every node must agree", agreeing((all, some) -> some.containsAll(all)));
  }

  private static Behavior<Command> lateSnapshots(Parts parts) {
    Supplier<StateMachine> machine = () -> new LateSnapshot(Registers.machine(parts.limits()));
    return Replicator.create(parts.node(), Registers.GROUP, machine, parts.log());
  }

  private static Behavior<Request> fanOut(Parts parts, ActorRef<Command> member) {
    var voters = parts.log().founders().voters();
    return FanOutNode.create(parts.node(), member, voters, Registers.machine(parts.limits()));
  }

  private static Behavior<Command> reachableMajority(Parts parts) {
    return Behaviors.setup(
        it -> parts.member(parts.log().withQuorum(ReachableMajority.of(parts.node(), it))));
  }

  /** Each zone has two nodes, and the last one the remainder: for five nodes, 2, 2 and 1. */
  private static boolean isInEveryZone(SortedSet<NodeId> all, SortedSet<NodeId> some) {
    List<NodeId> left = new ArrayList<>(all);
    while (!left.isEmpty()) {
      var zone = left.subList(0, Math.min(NODES_OF_A_ZONE, left.size()));
      if (zone.stream().noneMatch(some::contains)) {
        return false;
      }
      zone.clear();
    }
    return some.size() > all.size() / 2;
  }

  private static Roles agreeing(BiPredicate<SortedSet<NodeId>, SortedSet<NodeId>> enough) {
    return deciding(voters -> new NaiveQuorum(voters, enough));
  }

  private static Roles deciding(QuorumRule rule) {
    return members(
        it -> Behaviors.intercept(DivergedFollowers::new, it.member(it.log().withQuorum(rule))));
  }

  /** Puts the interceptor in front of the forwarder. */
  private static Roles reading(Supplier<BehaviorInterceptor<Request, Request>> interceptor) {
    return forwarders((parts, member) -> Behaviors.intercept(interceptor, parts.forwarder(member)));
  }

  private static Roles members(Function<Parts, Behavior<Command>> naive) {
    return Roles.standard().with("registers", new RegistersRole(naive, Parts::forwarder));
  }

  private static Roles forwarders(BiFunction<Parts, ActorRef<Command>, Behavior<Request>> naive) {
    return Roles.standard()
        .with("registers", new RegistersRole(RegistersRole.STANDARD.member(), naive));
  }
}
