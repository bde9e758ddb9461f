package dev.troupe.core.cluster;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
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
 * Shuts down a member that would never serve again although no node is unreachable, so that no
 * downing provider acts. The package documentation lists these states.
 */
@API(status = API.Status.INTERNAL)
public final class Watchdog {

  private static final int CHECKS_PER_TIMEOUT = 5;
  private static final String COORDINATORS = "/system/sharding/*Coordinator";
  private static final String SHARDING_ROLE = "pekko.cluster.sharding.role";

  private sealed interface Message {}

  private enum Check implements Message {
    NOW
  }

  private record Identified(ActorIdentity identity) implements Message {}

  private final ActorContext<Message> context;
  private final NodeContext node;
  private final Cluster cluster;
  private final Duration timeout;
  private final int quorum;
  private final String role;
  private final org.apache.pekko.actor.ActorRef identities;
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
    this.role = config.hasPath(SHARDING_ROLE) ? config.getString(SHARDING_ROLE) : "";
    this.identities =
        Adapter.toClassic(context.messageAdapter(ActorIdentity.class, Identified::new));
  }

  /**
   * Starts the watchdog of this node.
   *
   * @param checksSize whether the member exits if fewer than {@code min-nr-of-members} are up
   */
  public static void start(ActorSystem<?> system, NodeContext node, boolean checksSize) {
    Duration timeout =
        new Keys(system.settings().config())
            .duration("troupe.cluster.watchdog-timeout", Duration.ofSeconds(1));
    Behavior<Message> behavior =
        Behaviors.withTimers(
            timers -> {
              timers.startTimerWithFixedDelay(Check.NOW, timeout.dividedBy(CHECKS_PER_TIMEOUT));
              return Behaviors.setup(
                  context -> new Watchdog(context, node, timeout, checksSize).behavior());
            });
    system.systemActorOf(
        Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume()),
        "troupe-watchdog",
        Props.empty());
  }

  private Behavior<Message> behavior() {
    context.watch(Adapter.toTyped(DistributedData.get(context.getSystem()).replicator()));
    return Behaviors.receive(Message.class)
        .onAnyMessage(this::receive)
        .onSignal(
            Terminated.class,
            any -> exit("no-data", "This member was downed, or its Distributed Data has stopped"))
        .build();
  }

  private Behavior<Message> receive(Message message) {
    return switch (message) {
      case Check now -> check();
      case Identified(var identity) -> {
        identity.getActorRef().map(it -> it.path()).ifPresent(this::identified);
        yield Behaviors.same();
      }
    };
  }

  private Behavior<Message> check() {
    var now = Duration.ofNanos(node.monotonic().nanos());
    List<Member> members = CollectionConverters.asJava(cluster.state().members().toList());
    long up = members.stream().filter(it -> it.status() == MemberStatus.up()).count();
    if (tooFew.lasts(!members.isEmpty() && up < quorum, timeout, now)) {
      return exit(
          "no-quorum",
          "Only %d members have been up for %d s, but pekko.cluster.min-nr-of-members is %d"
              .formatted(up, timeout.toSeconds(), quorum));
    }
    boolean isOldest = isOldest(members);
    if (uncoordinated.lasts(isOldest && lacksCoordinator(named, coordinating), timeout, now)) {
      return exit(
          "no-coordinator",
          "The oldest member has had no shard coordinator for %d s".formatted(timeout.toSeconds()));
    }
    named.clear();
    coordinating.clear();
    if (isOldest) {
      var classic = Adapter.toClassic(context);
      classic.actorSelection(COORDINATORS).tell(new Identify(""), identities);
      classic.actorSelection(COORDINATORS + "/singleton").tell(new Identify(""), identities);
    }
    return Behaviors.same();
  }

  private void identified(ActorPath path) {
    if (path.name().equals("singleton")) {
      coordinating.add(path.parent().name());
    } else {
      named.add(path.name());
    }
  }

  /** The region of an entity type such as {@code SagaCoordinator} only looks like a manager. */
  static boolean lacksCoordinator(Set<String> named, Set<String> coordinating) {
    return named.stream()
        .anyMatch(it -> !coordinating.contains(it) && !named.contains(it + "Coordinator"));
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
    return Exit.because(context.getSystem(), reason);
  }
}
