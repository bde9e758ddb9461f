package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Replaces a node of the cluster journal that is permanently lost. */
public final class JournalNodes {

  private static final Duration PACE = Duration.ofSeconds(1);

  private enum Tick {
    POLL,
    GIVE_UP
  }

  private JournalNodes() {}

  /**
   * Moves all replicas of a lost node to a new one. Start the new node first, with its name in
   * place of the old one in {@code troupe.cluster-journal.nodes}. The remaining members of each
   * group must be a majority, and they keep serving. Afterwards, put the new name in the settings
   * of all nodes, for their next start.
   *
   * @param system the actor system of any node that uses this journal
   * @param gone the name of the lost node
   * @param by the name of the new node
   * @param timeout how long to wait. The failure names the obstacle. Completed steps are kept, and
   *     another call continues from there
   */
  public static CompletionStage<Done> replace(
      ActorSystem<?> system, String gone, String by, Duration timeout) {
    var groups = JournalGroups.in(system);
    return withSplits(
        groups,
        IntStream.range(0, groups.count()).boxed(),
        group -> {
          var done = new CompletableFuture<Done>();
          var replacing =
              new Replacing(
                  groups.nodes(),
                  groups.members(group),
                  new NodeId(gone),
                  new NodeId(by),
                  group,
                  done);
          system.systemActorOf(
              Behaviors.supervise(replacing.behavior(timeout))
                  .onFailure(SupervisorStrategy.resume()),
              group + "-without-" + gone,
              Props.empty());
          return done;
        });
  }

  /** Runs a task for these groups, and for those split off them that the settings lack. */
  private static CompletionStage<Done> withSplits(
      JournalGroups groups, Stream<Integer> some, Function<String, CompletableFuture<Done>> task) {
    var all =
        some.map(
            group ->
                task.apply(ClusterJournalSettings.group(group))
                    .thenCompose(done -> groups.splitOff(group))
                    .thenApply(more -> more.stream().filter(it -> it >= groups.count()))
                    .thenCompose(more -> withSplits(groups, more, task)));
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
        .thenApply(any -> Done.getInstance());
  }

  /** Replaces the node in one group: adds the new one as a learner, then swaps the voters. */
  private static final class Replacing {
    private final List<NodeId> known;
    private final Peers<Command> members;
    private final NodeId gone;
    private final NodeId by;
    private final String group;
    private final CompletableFuture<Done> done;
    private String obstacle = "the group has no leader";

    Replacing(
        List<NodeId> known,
        Peers<Command> members,
        NodeId gone,
        NodeId by,
        String group,
        CompletableFuture<Done> done) {
      this.known = known;
      this.members = members;
      this.gone = gone;
      this.by = by;
      this.group = group;
      this.done = done;
    }

    Behavior<Object> behavior(Duration timeout) {
      return Behaviors.setup(
          context ->
              Behaviors.withTimers(
                  timers -> {
                    ActorRef<Reply> self = context.getSelf().narrow();
                    timers.startTimerWithFixedDelay(Tick.POLL, PACE);
                    timers.startSingleTimer(Tick.GIVE_UP, timeout);
                    return Behaviors.receive(Object.class)
                        .onMessageEquals(Tick.POLL, () -> requestStatus(self))
                        .onMessageEquals(Tick.GIVE_UP, this::giveUp)
                        .onMessage(Status.class, status -> advance(status, self))
                        .onMessage(Refused.class, this::refused)
                        .onAnyMessage(other -> Behaviors.same())
                        .build();
                  }));
    }

    private Behavior<Object> requestStatus(ActorRef<Reply> self) {
      var asked = new TreeSet<>(known);
      asked.add(by);
      asked.forEach(node -> members.tell(node, new GetStatus(0, self)));
      return Behaviors.same();
    }

    private Behavior<Object> refused(Refused answer) {
      obstacle = answer.why();
      return Behaviors.same();
    }

    private Behavior<Object> giveUp() {
      done.completeExceptionally(
          new IllegalStateException(
              "%s has not yet joined %s in place of %s: %s".formatted(by, group, gone, obstacle)));
      return Behaviors.stopped();
    }

    private Behavior<Object> advance(Status status, ActorRef<Reply> self) {
      Members now = status.members();
      if (status.role() != Role.LEADER || now.isJoint()) {
        return Behaviors.same();
      }
      var voters = new TreeSet<>(now.voters());
      var learners = new TreeSet<>(now.learners());
      if (!voters.contains(gone)) { // already replaced, or never a member of this group
        done.complete(Done.getInstance());
        return Behaviors.stopped();
      }
      if (learners.remove(by) || voters.contains(by)) {
        voters.remove(gone);
        voters.add(by);
      } else {
        learners.add(by);
      }
      members.tell(
          status.node(),
          new ChangeMembers(0, list(voters), list(learners), Optional.of(now), self));
      return Behaviors.same();
    }

    private static List<NodeId> list(Collection<NodeId> nodes) {
      return List.copyOf(nodes);
    }
  }
}
