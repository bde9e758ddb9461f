package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.live.transport.RaftStream;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Makes the leaders on this node send their heartbeats at the same time, in one message to each
 * other node. That node returns its followers' responses in one message.
 *
 * <p>This actor only carries messages. Each member still writes and reads its own, so terms, leases
 * and election timeouts mean what they do without it.
 *
 * <p>A node gets batches only while it responds to them. Otherwise the leaders send their
 * heartbeats one by one, because that node may run a release without this actor. Discovery cannot
 * tell: after a rollback it may still list the actor.
 */
@API(status = API.Status.INTERNAL)
public final class SharedHeartbeats {

  /** How long a round waits for a member that was in time for its previous round. */
  private static final Duration MAX_WAIT = Duration.ofMillis(10);

  /** A node that has not responded for this many heartbeat intervals gets no batches. */
  private static final int MAX_SILENT_INTERVALS = 2;

  private static final ProtocolKey<Message> KEY =
      new ProtocolKey<>("raft-heartbeats", Message.class);

  private static final PerSystem<ActorRef<Message>> INSTANCE =
      new PerSystem<>(SharedHeartbeats::start);

  /** The messages of this actor. */
  public sealed interface Message {}

  /** A member of this node has started or stopped leading with this heartbeat interval. */
  record RoleChanged(String group, ActorRef<Command> member, Duration interval, boolean leads)
      implements Message {}

  /**
   * @param letters empty if the sender only tests whether the recipient responds
   */
  record Heartbeats(NodeId from, List<Letter> letters) implements Message, Wire {}

  record Responses(NodeId from, List<Letter> letters) implements Message, Wire {}

  private record Tick(Duration interval) implements Message {}

  private record Step(String group, ActorRef<Command> member, Command command) {}

  private final ActorSystem<?> system;
  private final TimerScheduler<Message> timers;
  private final NodeContext node;
  private final Peers<Message> peers;
  private final long maxBytes;
  private final Map<String, Peers<Command>> members = new TreeMap<>();

  /** By heartbeat interval, and then by group. */
  private final Map<Duration, Map<String, Step>> leaders = new TreeMap<>();

  private final Map<NodeId, Long> respondedAt = new TreeMap<>();
  private final Set<String> lateGroups = new ConcurrentSkipListSet<>();

  /** Returns this node's actor, and starts it on first use. */
  public static ActorRef<Message> get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  private static ActorRef<Message> start(ActorSystem<?> system) {
    Behavior<Message> behavior =
        Actors.withTimers(
            (context, timers) ->
                Behaviors.receiveMessage(
                    new SharedHeartbeats(system, context.getSelf(), timers)::receive));
    return OwnThreads.start(
        system, "troupe-" + RaftStream.actorName(system, "heartbeats"), behavior);
  }

  private SharedHeartbeats(
      ActorSystem<?> system, ActorRef<Message> self, TimerScheduler<Message> timers) {
    this.system = system;
    this.timers = timers;
    this.node = Troupe.get(system).node();
    this.peers = node.discovery().peers(KEY);
    this.maxBytes = FrameLimit.of(system.settings().config()).maxPayload();
    node.discovery().announce(KEY, self);
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case RoleChanged change -> track(change);
      case Tick(Duration interval) -> sendHeartbeats(interval);
      case Heartbeats(NodeId from, var heartbeats) -> respond(from, stepsFor(heartbeats));
      case Responses(NodeId from, var responses) -> {
        respondedAt.put(from, node.monotonic().nanos());
        stepsFor(responses).forEach(step -> step.member().tell(step.command()));
      }
    }
    return Behaviors.same();
  }

  private void track(RoleChanged change) {
    var tick = new Tick(change.interval());
    var groups = leaders.computeIfAbsent(change.interval(), interval -> new TreeMap<>());
    var beat = new Step(change.group(), change.member(), new Internal.Beat());
    if (change.leads()) {
      groups.put(change.group(), beat);
    } else {
      // Its successor may have announced itself already.
      groups.remove(change.group(), beat);
    }
    if (groups.isEmpty()) {
      timers.cancel(tick);
    } else if (!timers.isTimerActive(tick)) {
      timers.startTimerWithFixedDelay(tick, change.interval());
    }
  }

  private void sendHeartbeats(Duration interval) {
    long since = node.monotonic().nanos() - MAX_SILENT_INTERVALS * interval.toNanos();
    var responsive = new TreeMap<>(respondedAt);
    responsive.values().removeIf(at -> at < since);
    runRound(
        List.copyOf(leaders.get(interval).values()),
        responsive.keySet(),
        (to, batch) -> peers.tell(to, new Heartbeats(node.id(), batch)));
  }

  private void respond(NodeId sender, List<Step> heartbeats) {
    BiConsumer<NodeId, List<Letter>> send =
        (to, batch) -> peers.tell(to, new Responses(node.id(), batch));
    if (heartbeats.isEmpty()) {
      send.accept(sender, List.of());
    } else {
      runRound(heartbeats, List.of(sender), send);
    }
  }

  private void runRound(
      List<Step> steps, Collection<NodeId> recipients, BiConsumer<NodeId, List<Letter>> send) {
    var groups = new TreeSet<>(steps.stream().map(Step::group).toList());
    var round = new HeartbeatRound(groups, lateGroups, recipients, maxBytes, send);
    steps.forEach(step -> step.member().tell(new Internal.InRound(step.command(), round)));
    OwnThreads.schedule(system, MAX_WAIT, round::close);
  }

  /** Drops the messages for groups of which this node has no member. */
  private List<Step> stepsFor(List<Letter> letters) {
    var steps = new ArrayList<Step>();
    for (Letter letter : letters) {
      String group = Incarnation.groupOf(letter.group());
      memberOf(group).ifPresent(member -> steps.add(new Step(group, member, letter)));
    }
    return steps;
  }

  private Optional<ActorRef<Command>> memberOf(String group) {
    return members
        .computeIfAbsent(group, name -> node.discovery().peers(ReplicatedLog.key(name)))
        .find(node.id());
  }
}
