package dev.troupe.scenarios.raft;

import dev.troupe.consensus.quorum.Majority;
import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.RegistersRole;
import dev.troupe.node.RegistersRole.Bodies;
import dev.troupe.node.Roles;
import dev.troupe.node.registers.Registers;
import dev.troupe.node.registers.RegistersSettings;
import dev.troupe.scenarios.stage.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The naive twins of the registers. */
final class Twins {

  private static final int NODES_OF_A_ZONE = 2;

  @FunctionalInterface
  private interface Member {
    Behavior<Command> create(NodeContext node, ReplicatedLogSettings log, RegistersSettings limits);
  }

  @FunctionalInterface
  private interface Forwarder {
    Behavior<Request> create(
        NodeContext node,
        ActorRef<Command> member,
        ReplicatedLogSettings log,
        RegistersSettings limits);
  }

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
            members(
                (node, log, limits) ->
                    Replicator.create(
                        node,
                        Registers.GROUP,
                        () -> new LateSnapshot(Registers.machine(limits)),
                        log)))
        .twin(
            "order",
            "each node broadcasts its writes, without a log",
            forwarders(
                (node, member, log, limits) ->
                    FanOutNode.create(
                        node, member, log.founders().voters(), Registers.machine(limits))))
        .twin(
            "quorum",
            "a majority of the reachable nodes is a quorum",
            members(
                (node, log, limits) ->
                    Behaviors.setup(
                        context ->
                            RegistersRole.STANDARD.member(
                                node,
                                log.withQuorum(ReachableMajority.of(node, context)),
                                limits))))
        .twin(
            "four-of-five",
            "four of five must agree",
            agreeing((all, some) -> some.size() >= Math.ceilDiv(all.size(), 2) + 1))
        .twin("every-zone", "a node of every zone must agree", agreeing(Twins::isInEveryZone))
        .twin("everybody", "every node must agree", agreeing((all, some) -> some.containsAll(all)));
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
        (node, log, limits) ->
            Behaviors.intercept(
                DivergedFollowers::new,
                RegistersRole.STANDARD.member(node, log.withQuorum(rule), limits)));
  }

  /** Puts the interceptor in front of the forwarder. */
  private static Roles reading(Supplier<BehaviorInterceptor<Request, Request>> interceptor) {
    return forwarders(
        (node, member, log, limits) ->
            Behaviors.intercept(
                interceptor, RegistersRole.STANDARD.forwarder(node, member, log, limits)));
  }

  private static Roles members(Member naive) {
    return roles(
        new Bodies() {
          @Override
          public Behavior<Command> member(
              NodeContext node, ReplicatedLogSettings log, RegistersSettings limits) {
            return naive.create(node, log, limits);
          }
        });
  }

  private static Roles forwarders(Forwarder naive) {
    return roles(
        new Bodies() {
          @Override
          public Behavior<Request> forwarder(
              NodeContext node,
              ActorRef<Command> member,
              ReplicatedLogSettings log,
              RegistersSettings limits) {
            return naive.create(node, member, log, limits);
          }
        });
  }

  private static Roles roles(Bodies bodies) {
    return Roles.standard().with("registers", new RegistersRole(bodies));
  }
}
