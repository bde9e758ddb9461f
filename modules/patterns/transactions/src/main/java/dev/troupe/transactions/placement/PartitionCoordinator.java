package dev.troupe.transactions.placement;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.RecordedLevels;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.placement.PartitionHost.Report;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import scala.jdk.javaapi.DurationConverters;

/**
 * Runs once per name, and assigns its partitions to the hosts. It stores nothing: it first asks
 * every member what runs there. Any message may be lost, because each poll repeats what is missing.
 */
final class PartitionCoordinator {

  sealed interface Message permits Layout, MarginElapsed, Poll, Report, Inbound {}

  record Layout(List<Integer> counts) implements Message {}

  record MarginElapsed(long uid) implements Message {}

  record Poll() implements Message {}

  private static final String CATALOG = "catalog";
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** A member can register the name at any time. */
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(10);

  private final ActorContext<Message> context;
  private final TimerScheduler<Message> timers;
  private final String name;
  private final Partitions shared;
  private final Optional<Cluster> cluster;
  private final List<NodeId> voters;
  private final CoordinatorState state;
  private final Map<Long, Address> addresses = new TreeMap<>();
  private List<Integer> layout = List.of();
  private Behavior<Partitions.ForCatalog> catalog = Behaviors.empty();
  private boolean isPollingOften;

  static Behavior<Message> create(String name, Partitions shared, Partitions.Work work) {
    return Inbound.accepting(
        Message.class,
        Actors.withTimers(
            (context, timers) ->
                new PartitionCoordinator(context, timers, name, shared).start(work)));
  }

  private PartitionCoordinator(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      String name,
      Partitions shared) {
    var system = context.getSystem();
    Config config = system.settings().config();
    boolean isCluster = system.settings().classicSettings().HasCluster();
    this.context = context;
    this.timers = timers;
    this.name = name;
    this.shared = shared;
    this.cluster = isCluster ? Optional.of(Cluster.get(system)) : Optional.empty();
    this.voters = config.getStringList("troupe.voters").stream().map(NodeId::new).toList();
    var settings =
        new CoordinatorState.Settings(
            isCluster ? voters.size() : 1,
            config.getInt("troupe.replicated-log.max-feature-level"),
            isCluster && !config.getString("pekko.cluster.singleton.use-lease").isEmpty());
    this.state =
        new CoordinatorState(
            settings, cluster.map(it -> it.selfUniqueAddress().longUid()).orElse(0L), shared.host);
  }

  private Behavior<Message> start(Partitions.Work work) {
    var self = context.getSelf();
    catalog = work.catalog();
    context.watch(context.spawn(work.layout(it -> self.tell(new Layout(it))), "layout"));
    cluster.ifPresentOrElse(
        it -> it.subscribe(Adapter.toClassic(self), MemberEvent.class, ReachabilityEvent.class),
        () -> poll(0));
    return Behaviors.receive(Message.class)
        .onAnyMessage(this::receive)
        .onSignal(
            ChildFailed.class,
            failed -> failed.getRef().path().name().equals(CATALOG),
            failed -> {
              Placement.logFailure(context.getSystem(), "The catalog of " + name, failed.cause());
              return Behaviors.same();
            })
        .onSignal(
            ChildFailed.class,
            failed -> {
              throw new IllegalStateException("cannot read the layout of " + name, failed.cause());
            })
        .build();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Layout it -> layout = it.counts();
      case Inbound.Members(var all) -> {
        all.getMembers().forEach(it -> update(it, true));
        all.getUnreachable().forEach(it -> state.setReachable(uid(it), false));
      }
      case Inbound.MemberChanged(var event) -> update(event.member(), false);
      case Inbound.ReachabilityChanged it -> state.setReachable(uid(it.member()), it.isReachable());
      case Inbound.Identified(var identity) -> identified(identity);
      case MarginElapsed(var uid) -> {
        state.remove(uid);
        addresses.remove(uid);
      }
      case Report it -> state.reported(it);
      case Poll() -> addresses.keySet().forEach(this::poll);
      case Inbound.Payload(Partitions.ForCatalog it) -> {
        catalog().tell(it);
        return Behaviors.same();
      }
      case Inbound.Payload(var it) -> {
        shared.host.tell(new PartitionHost.Arrived(it));
        return Behaviors.same();
      }
    }
    var levels = RecordedLevels.of(context.getSystem());
    voters.stream().mapToInt(levels::levelOf).min().ifPresent(state::setLevelOfVoters);
    if (state.decide(layout, shared.view)) {
      // This node's host must know whose clocks to await, and its next probe follows the table.
      shared.calendar().setHosts(shared.host.path().name(), nodes());
      state.members().forEach(this::sendTable);
    }
    schedulePoll();
    return Behaviors.same();
  }

  private ActorRef<Partitions.ForCatalog> catalog() {
    return context
        .getChild(CATALOG)
        .map(ActorRef::<Partitions.ForCatalog>unsafeUpcast)
        .orElseGet(
            () -> {
              var child = context.spawn(Placement.stoppingSilently(catalog), CATALOG);
              context.watch(child);
              return child;
            });
  }

  private static long uid(Member member) {
    return member.uniqueAddress().longUid();
  }

  private void update(Member member, boolean isInitial) {
    if (member.dataCenter().equals(cluster.orElseThrow().selfDataCenter())) {
      addresses.put(uid(member), member.address());
      state.update(uid(member), member.status(), isInitial);
      poll(uid(member));
      if (member.status() == MemberStatus.removed()) {
        // It may run its partitions until it learns of its removal.
        var margin = DurationConverters.toJava(cluster.get().downingProvider().downRemovalMargin());
        timers.startSingleTimer(new MarginElapsed(uid(member)), margin);
      }
    }
  }

  private void schedulePoll() {
    boolean isUnsettled = state.isUnsettled();
    if (cluster.isPresent()
        && (isUnsettled && !isPollingOften || !timers.isTimerActive(new Poll()))) {
      isPollingOften = isUnsettled;
      timers.startSingleTimer(new Poll(), isUnsettled ? POLL_INTERVAL : IDLE_POLL_INTERVAL);
    }
  }

  private void poll(long uid) {
    if (state.members().contains(uid)) {
      state
          .hostOf(uid)
          .ifPresentOrElse(
              it -> it.tell(new PartitionHost.Probe(context.getSelf().narrow(), nodes())),
              () -> lookUp(uid, Candidate.actorName(Placement.PREFIX + name)));
      sendTable(uid);
    }
  }

  private List<NodeId> nodes() {
    return Stream.concat(Stream.of(shared.node), state.nodes()).distinct().toList();
  }

  private void sendTable(long uid) {
    state.assignmentOf(uid).ifPresent(it -> state.hostOf(uid).orElseThrow().tell(it));
  }

  private void lookUp(long uid, String actor) {
    var classic = Adapter.toClassic(context);
    classic
        .actorSelection(addresses.get(uid) + "/system/" + actor)
        .tell(new Identify(uid + " " + actor), classic.self());
  }

  /** A host starts before its node's candidate, and stops its partitions before that stops. */
  private void identified(ActorIdentity identity) {
    String[] id = identity.correlationId().toString().split(" ");
    long uid = Long.parseLong(id[0]);
    boolean isHost = id[1].startsWith(Partitions.PREFIX);
    if (!addresses.containsKey(uid) || state.hostOf(uid).isPresent()) {
      return;
    }
    if (identity.getActorRef().isEmpty()) {
      state.foundNoHost(uid);
    } else if (isHost) {
      state.foundHost(uid, Adapter.toTyped(identity.getActorRef().get()));
      poll(uid);
    } else {
      lookUp(uid, Partitions.PREFIX + name);
    }
  }
}
