package dev.troupe.core.cluster;

import com.typesafe.config.Config;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.live.Exit;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.FSM;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.DurationConverters;

/**
 * Shuts down a member that would never serve again, and that no downing provider removes. The
 * package documentation lists these states. It only warns of a state that may still end.
 */
@API(status = API.Status.INTERNAL)
public final class Watchdog {

  private static final int CHECKS_PER_TIMEOUT = 5;
  private static final String SHARDING = "pekko.cluster.sharding.";

  private sealed interface Message {}

  private enum Check implements Message {
    NOW
  }

  private record Identified(ActorIdentity identity) implements Message {}

  /** The state of a coordinator's singleton manager. */
  private record ManagerState(String name, String state) implements Message {}

  /** A coordinator that loses its lease first stops the local region, which never restarts. */
  private record CoordinatorStopped(String type) implements Message {}

  private final ActorContext<Message> context;
  private final NodeContext node;
  private final Cluster cluster;
  private final Duration timeout;
  private final int quorum;
  private final String role;
  private final String guardian;
  private final boolean usesLease;
  private final org.apache.pekko.actor.ActorRef identities;
  private final org.apache.pekko.actor.ActorRef states;
  private final Lasting stranded = new Lasting();
  private final Lasting tooFew = new Lasting();
  private final Lasting uncoordinated = new Lasting();

  /** The children of the sharding guardian that replied to the last check. */
  private final SortedSet<String> named = new TreeSet<>();

  /** Those of them that have a running singleton. */
  private final SortedSet<String> coordinating = new TreeSet<>();

  private Watchdog(
      ActorContext<Message> context, NodeContext node, Duration timeout, boolean checksSize) {
    Config config = context.getSystem().settings().config();
    this.context = context;
    this.node = node;
    this.cluster = Cluster.get(context.getSystem());
    // A new oldest member waits for this margin before it starts its singletons.
    this.timeout =
        timeout.plus(DurationConverters.toJava(cluster.downingProvider().downRemovalMargin()));
    this.quorum = checksSize ? cluster.settings().MinNrOfMembers() : 0;
    this.role = sharding(config, "role", "");
    this.guardian = "/system/" + sharding(config, "guardian-name", "sharding") + "/";
    this.usesLease = !sharding(config, "coordinator-singleton.use-lease", "").isEmpty();
    this.states =
        Adapter.toClassic(
            context.messageAdapter(
                FSM.CurrentState.class,
                it -> new ManagerState(it.fsmRef().path().name(), it.state().toString())));
    this.identities =
        Adapter.toClassic(context.messageAdapter(ActorIdentity.class, Identified::new));
  }

  /** Cluster Sharding is an optional dependency. */
  private static String sharding(Config config, String key, String fallback) {
    return config.hasPath(SHARDING + key) ? config.getString(SHARDING + key) : fallback;
  }

  /**
   * Starts the watchdog of this node.
   *
   * @param checksSize whether to check that members come up
   */
  public static void start(ActorSystem<?> system, NodeContext node, boolean checksSize) {
    Duration timeout =
        new Keys(system.settings().config())
            .duration("troupe.cluster.watchdog-timeout", Duration.ofSeconds(1));
    Behavior<Message> behavior =
        Actors.withTimers(
            (context, timers) -> {
              timers.startTimerWithFixedDelay(Check.NOW, timeout.dividedBy(CHECKS_PER_TIMEOUT));
              return new Watchdog(context, node, timeout, checksSize).behavior();
            });
    Actors.start(system, "troupe-watchdog", behavior);
  }

  private Behavior<Message> behavior() {
    var data = DistributedData.get(context.getSystem());
    // A node without the role of Distributed Data has no replicator.
    if (!data.isTerminated()) {
      context.watch(Adapter.toTyped(data.replicator()));
    }
    return Behaviors.receive(Message.class)
        .onAnyMessage(this::receive)
        .onSignal(Terminated.class, any -> replicatorStopped())
        .build();
  }

  private Behavior<Message> replicatorStopped() {
    if (!cluster.isTerminated()) {
      return exit("no-data", "This member's Distributed Data replicator has stopped");
    }
    return cluster.settings().RunCoordinatedShutdownWhenDown()
        ? Exit.because(context.getSystem(), node.trace(), "This member was downed")
        : Behaviors.stopped();
  }

  private Behavior<Message> receive(Message message) {
    return switch (message) {
      case Check now -> check();
      case ManagerState(var name, var state) -> coordinatorMissing(name, state);
      case CoordinatorStopped stopped -> {
        select(stopped.type()).tell(new Identify(stopped), identities);
        yield Behaviors.same();
      }
      case Identified(var region)
          when region.correlationId() instanceof CoordinatorStopped(var type) ->
          region.getActorRef().isEmpty() && cluster.selfMember().status() == MemberStatus.up()
              ? exit(
                  "no-region",
                  "The shard region '%s' has stopped with its coordinator, as after a lost lease"
                      .formatted(type))
              : Behaviors.same();
      case Identified(var identity) -> {
        identity.getActorRef().ifPresent(this::identified);
        yield Behaviors.same();
      }
    };
  }

  private Behavior<Message> check() {
    var now = Duration.ofNanos(node.monotonic().nanos());
    List<Member> members = CollectionConverters.asJava(cluster.state().members().toList());
    var up = members.stream().filter(Watchdog::hasComeUp).toList();
    Set<Member> unreachable = cluster.state().getUnreachable();
    if (stranded.lasts(
        quorum > 0
            && !unreachable.isEmpty()
            && unreachable.containsAll(up)
            && !hasComeUp(cluster.selfMember()),
        timeout,
        now)) {
      return exit(
          "no-quorum",
          "This member cannot come up: some members are unreachable, and none of the others is up");
    }
    if (tooFew.lasts(!members.isEmpty() && up.size() < quorum, timeout, now)) {
      node.trace().emit("too-few-members", "up", up.size(), "required", quorum);
    }
    boolean isOldest = isOldest(members);
    List<String> idle = idleManagers(named, coordinating);
    if (uncoordinated.lasts(isOldest && !idle.isEmpty(), timeout, now)) {
      idle.forEach(this::requestState);
    }
    named.clear();
    coordinating.clear();
    if (isOldest) {
      select("*Coordinator").tell(new Identify(""), identities);
      select("*Coordinator/singleton").tell(new Identify(""), identities);
    }
    return Behaviors.same();
  }

  /** Members that prepare for a shutdown or are leaving count too. */
  private static boolean hasComeUp(Member member) {
    return !List.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.down())
        .contains(member.status());
  }

  private ActorSelection select(String belowGuardian) {
    return Adapter.toClassic(context).actorSelection(guardian + belowGuardian);
  }

  private void requestState(String name) {
    var manager = select(name);
    manager.tell(new FSM.SubscribeTransitionCallBack(states), states);
    manager.tell(new FSM.UnsubscribeTransitionCallBack(states), states);
  }

  /** A manager never leaves the state End, nor Younger once no member of any role is older. */
  private Behavior<Message> coordinatorMissing(String name, String state) {
    if (state.equals("End") || state.equals("Younger") && role.isEmpty()) {
      return exit(
          "no-coordinator",
          "The oldest member has handed over %s, and cannot start it again".formatted(name));
    }
    node.trace().emit("coordinator-missing", "name", name, "state", state);
    return Behaviors.same();
  }

  private void identified(org.apache.pekko.actor.ActorRef actor) {
    ActorPath path = actor.path();
    if (path.name().equals("singleton")) {
      coordinating.add(path.parent().name());
      if (usesLease) {
        context.watchWith(
            Adapter.toTyped(actor),
            new CoordinatorStopped(path.parent().name().replaceFirst("Coordinator$", "")));
      }
    } else {
      named.add(path.name());
    }
  }

  /** The region of an entity type such as {@code SagaCoordinator} only looks like a manager. */
  static List<String> idleManagers(Set<String> named, Set<String> coordinating) {
    return named.stream()
        .filter(it -> !coordinating.contains(it) && !named.contains(it + "Coordinator"))
        .toList();
  }

  private boolean isOldest(List<Member> members) {
    Member self = cluster.selfMember();
    return self.status() == MemberStatus.up()
        && members.stream()
            .filter(it -> it.dataCenter().equals(self.dataCenter()))
            .filter(it -> role.isEmpty() || it.hasRole(role))
            .noneMatch(it -> it.isOlderThan(self));
  }

  private Behavior<Message> exit(String event, String reason) {
    node.trace().emit(event);
    return Exit.because(context.getSystem(), node.trace(), reason);
  }
}
