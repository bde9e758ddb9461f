package dev.troupe.core.live;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Makes a member exit if an older member has its {@code troupe.node-name}. Nodes find each other's
 * actors by that name, so two such members would each get a part of the requests.
 *
 * <p>A node that restarts at another address also finds actors under its name, until the cluster
 * removes its previous incarnation. So the guard acts only if one of those actors replies.
 */
final class NameGuard {

  private static final String NAME = "troupe.node-name";
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

  /** In this time a new member receives the registrations of the others, and probes them. */
  private static final Duration HOLD_AFTER_JOIN = Duration.ofSeconds(3);

  private static final Duration WARN_AFTER = Duration.ofSeconds(20);

  private static final List<MemberStatus> DEPARTING =
      List.of(MemberStatus.leaving(), MemberStatus.exiting(), MemberStatus.down());

  private static final PerSystem<NameGuard> INSTANCE = new PerSystem<>(NameGuard::new);

  private sealed interface Message {}

  private record Probe() implements Message {}

  private record Replied(ActorIdentity identity) implements Message {}

  private final ActorSystem<?> system;
  private final Set<ActorRef<?>> probed = ConcurrentHashMap.newKeySet(); // never iterated
  private final AtomicInteger probes = new AtomicInteger();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private volatile boolean isRefused;

  private NameGuard(ActorSystem<?> system) {
    this.system = system;
    if (joinsWithDefaultName()) {
      Cluster.get(system).registerOnMemberUp(this::releaseAsMember);
      Actors.schedule(system, WARN_AFTER, this::warnIfHeld);
    } else {
      released.complete(true);
    }
  }

  /** Returns the guard of a system that is a member of a Pekko cluster. */
  static NameGuard of(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Runs the task at once, unless this node first has to look for a member with its name. */
  void afterHold(Runnable task) {
    var _ = released.thenRun(task);
  }

  boolean mayServe() {
    return released.isDone() && !isRefused;
  }

  /** Takes the reachable actors that are registered under this node's name, for one protocol. */
  void check(Set<? extends ActorRef<?>> registered) {
    for (ActorRef<?> actor : registered) {
      Address address = actor.path().address();
      if (address.hasGlobalScope() && !address.equals(system.address()) && probed.add(actor)) {
        Actors.start(system, "troupe-name-guard-" + probes.incrementAndGet(), probe(actor));
      }
    }
  }

  /**
   * The default name is also the default voter, so such a node could serve its own data before it
   * has even joined the cluster in which another node has that name.
   */
  private boolean joinsWithDefaultName() {
    var config = system.settings().config();
    boolean hasOtherSeeds =
        config.getStringList("pekko.cluster.seed-nodes").stream()
            .anyMatch(it -> !it.equals(system.address().toString()));
    // As with Cluster Bootstrap. On the default host, a single node may never join any cluster.
    boolean joinsByCode =
        !config.getBoolean("troupe.cluster.formation")
            && !system.address().getHost().equals(Optional.of(ClusterDiscovery.nameOf(system)));
    return "troupe.conf".equals(config.getValue(NAME).origin().resource())
        && (hasOtherSeeds || joinsByCode);
  }

  /** The oldest member keeps its name in any case, and the others need to see its registrations. */
  private void releaseAsMember() {
    boolean isOldest = members().stream().noneMatch(this::hasPrecedence);
    Actors.schedule(
        system, isOldest ? Duration.ZERO : HOLD_AFTER_JOIN, () -> released.complete(true));
  }

  private void warnIfHeld() {
    if (!released.isDone() && !isRefused) {
      system
          .log()
          .warn(
              "This node has the default {}, so Troupe serves nothing until the node has joined its Pekko cluster, where another member may have that name. Give each node its own name",
              NAME);
    }
  }

  private Behavior<Message> probe(ActorRef<?> rival) {
    return Actors.withTimers(
        (context, timers) -> {
          var replies =
              Adapter.toClassic(context.messageAdapter(ActorIdentity.class, Replied::new));
          timers.startTimerWithFixedDelay(new Probe(), Duration.ZERO, PROBE_INTERVAL);
          return Behaviors.receiveMessage(
              message -> {
                Optional<Member> member = memberAt(rival.path().address());
                if (member.isEmpty() || isRefused) {
                  return Behaviors.stopped();
                }
                if (!hasPrecedence(member.get())) {
                  return Behaviors.same();
                }
                return switch (message) {
                  case Probe probe -> {
                    Adapter.toClassic(rival).tell(new Identify(""), replies);
                    yield Behaviors.same();
                  }
                  case Replied(var identity) ->
                      identity.getActorRef().isPresent()
                          ? refuse(member.get())
                          : Behaviors.stopped();
                };
              });
        });
  }

  private Optional<Member> memberAt(Address address) {
    return members().stream().filter(it -> it.address().equals(address)).findFirst();
  }

  private List<Member> members() {
    return CollectionConverters.asJava(Cluster.get(system).state().members().toList());
  }

  /** Both members decide alike, so exactly one of them exits. */
  private boolean hasPrecedence(Member other) {
    Member self = Cluster.get(system).selfMember();
    return !DEPARTING.contains(other.status())
        && (other.dataCenter().equals(self.dataCenter())
            ? other.isOlderThan(self)
            : other.dataCenter().compareTo(self.dataCenter()) < 0);
  }

  private synchronized Behavior<Message> refuse(Member older) {
    if (isRefused || CoordinatedShutdown.get(system).getShutdownReason().isPresent()) {
      return Behaviors.stopped();
    }
    isRefused = true;
    system
        .log()
        .error(
            "The member {} already has the node name '{}', so this node exits. Give each process its own {}. If that is not its hostname, set pekko.remote.artery.canonical.hostname too",
            older.address(),
            ClusterDiscovery.nameOf(system),
            NAME);
    return Exit.because(system, Trace.none(), "Another member has this node's name");
  }
}
