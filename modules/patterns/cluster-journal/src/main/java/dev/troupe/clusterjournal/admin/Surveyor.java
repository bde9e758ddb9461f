package dev.troupe.clusterjournal.admin;

import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.replica.NodeAgent;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/** Takes {@link Survey}s. It sends nothing between them. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class Surveyor {

  /** A node that has not replied within this time counts as unreachable. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** A member may be discovered only during the survey, and a request can be lost. */
  private static final Duration RESEND_INTERVAL = Duration.ofMillis(250);

  private enum Timer {
    RESEND,
    TIMEOUT
  }

  private final ActorSystem<?> system;
  private final NodeContext node;
  private final ClusterJournalSettings settings;
  private final Placement placement;
  private final AtomicLong taken = new AtomicLong();
  private volatile Layout learned = Layout.NONE;

  public Surveyor(
      ActorSystem<?> system,
      NodeContext node,
      ClusterJournalSettings settings,
      Placement placement) {
    this.system = system;
    this.node = node;
    this.settings = settings;
    this.placement = placement;
  }

  /** Notes a layout that was read from the log. The nodes' reports have it up to a second later. */
  synchronized void learn(Layout layout) {
    learned = learned.with(layout);
  }

  private Peers<ReplicatedLog.Command> members(GroupSurvey group) {
    return node.discovery().peers(ReplicatedLog.key(group.name()));
  }

  /** Sends a request once to a member that has replied to a survey. */
  public CompletionStage<Reply> ask(
      GroupSurvey group, NodeId member, Function<ActorRef<Reply>, ReplicatedLog.Command> request) {
    return members(group)
        .find(member)
        .map(actor -> Asks.get(system).ask(actor, request, settings.retryInterval()))
        .orElseGet(() -> failedStage(new UnavailableException(member + " has stopped")));
  }

  /**
   * Asks these nodes, and every node that this one has heard of. Completes within a second.
   *
   * @return fails with {@link RejectedException} if a name is invalid
   */
  public CompletionStage<Survey> survey(List<String> nodes) {
    var round = new Round();
    try {
      nodes.forEach(name -> round.asked.add(new NodeId(name)));
    } catch (IllegalArgumentException e) {
      return failedStage(new RejectedException(e.getMessage()));
    }
    Actors.start(system, "cluster-journal-survey-" + taken.incrementAndGet(), round.behavior());
    return round.result;
  }

  private final class Round {
    private final CompletableFuture<Survey> result = new CompletableFuture<>();
    private final Layout layout = placement.layout().with(learned);
    private final SortedSet<NodeId> asked = new TreeSet<>(settings.nodes());
    private final SortedMap<String, NodeInfo> nodes = new TreeMap<>();

    /** The journal's groups, and then those that nodes report. A request's id is an index here. */
    private final List<GroupSurvey> groups = new ArrayList<>();

    Round() {

      IntStream.range(0, placement.groups())
          .forEach(group -> groups.add(GroupSurvey.ofJournal(group, layout)));
      asked.add(node.id());
      placement.nodes().forEach(name -> asked.add(new NodeId(name)));
      groups.forEach(group -> asked.addAll(placement.voters(group.number())));
    }

    Behavior<Object> behavior() {
      return Actors.withTimers(
          (context, timers) -> {
            timers.startTimerWithFixedDelay(Timer.RESEND, RESEND_INTERVAL);
            timers.startSingleTimer(Timer.TIMEOUT, TIMEOUT);
            ask(context.getSelf());
            return Behaviors.receive(Object.class)
                .onMessageEquals(Timer.RESEND, () -> ask(context.getSelf()))
                .onMessageEquals(Timer.TIMEOUT, Behaviors::stopped)
                .onMessage(NodeInfo.class, info -> received(info, context.getSelf()))
                .onMessage(Status.class, this::received)
                .onSignal(PostStop.class, stop -> complete())
                .build();
          });
    }

    private Behavior<Object> ask(ActorRef<Object> self) {
      for (NodeId other : asked) {
        if (!nodes.containsKey(other.name())) {
          placement
              .agent(other.name())
              .ifPresent(it -> it.tell(new NodeAgent.Inspect(self.narrow())));
        }
        groups.forEach(group -> ask(other, group, self));
      }
      return Behaviors.same();
    }

    private void ask(NodeId other, GroupSurvey group, ActorRef<Object> self) {
      if (isAwaited(other, group)) {
        members(group).tell(other, new GetStatus(groups.indexOf(group), self.narrow()));
      }
    }

    private boolean isAwaited(NodeId other, GroupSurvey group) {
      NodeInfo info = nodes.get(other.name());
      return !group.replies().containsKey(other)
          && (group.isExtension()
              ? info != null && info.members().contains(group.name())
              : info == null || info.replica(group.number()).isPresent());
    }

    private Behavior<Object> received(NodeInfo info, ActorRef<Object> self) {
      nodes.put(info.node(), info);
      info.members().stream()
          .filter(name -> groups.stream().noneMatch(it -> it.name().equals(name)))
          .forEach(name -> groups.add(GroupSurvey.ofExtension(name, layout)));
      groups.stream()
          .filter(GroupSurvey::isExtension)
          .forEach(group -> ask(new NodeId(info.node()), group, self));
      return stopIfComplete();
    }

    private Behavior<Object> received(Status status) {
      groups.get((int) status.id()).replies().put(status.node(), status);
      status.leader().ifPresent(asked::add);
      return stopIfComplete();
    }

    private Behavior<Object> stopIfComplete() {
      for (NodeId other : asked) {
        if (!nodes.containsKey(other.name())
            || groups.stream().anyMatch(group -> isAwaited(other, group))) {
          return Behaviors.same();
        }
      }
      return Behaviors.stopped();
    }

    private Behavior<Object> complete() {
      var own = groups.stream().filter(it -> !it.isExtension()).toList();
      var extensions =
          groups.stream()
              .filter(GroupSurvey::isExtension)
              .sorted(Comparator.comparing(GroupSurvey::name))
              .toList();
      result.complete(new Survey(layout, nodes, own, extensions));
      return Behaviors.same();
    }
  }
}
