package dev.troupe.core.cluster;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.live.Exit;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.Keys;
import dev.troupe.node.formation.Greeting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.JoinSeedNodes;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.LoggingAdapter;
import org.apiguardian.api.API;

/** The actor that exchanges greetings with the contacts, and acts on {@link FormationState}. */
@API(status = API.Status.INTERNAL)
public final class Formation {

  private static final String NAME = "formation";
  private static final Duration ROUND = Duration.ofMillis(250);

  /** A member that reaches all contacts greets nobody, and only checks that this is still so. */
  private static final Duration IDLE_ROUND = Duration.ofSeconds(1);

  /** A node that waits longer than this logs which nodes it is waiting for. */
  private static final Duration USUAL = Duration.ofSeconds(10);

  private static final Duration POSITIVE = Duration.ofMillis(1);

  private enum Round implements Wire {
    NEXT
  }

  private record Identified(String address) implements Wire {}

  private final ActorContext<Wire> context;
  private final TimerScheduler<Wire> timers;
  private final ActorRef identities;
  private final Cluster cluster;
  private final LoggingAdapter log;
  private final List<String> contacts;
  private final List<String> deciding;
  private final FormationState state;
  private final JoinCheck joinCheck;
  private final NodeContext node;
  private final Duration begun;
  private final Lasting delayed = new Lasting();
  private final Lasting greetedByForeign = new Lasting();
  private Duration round = ROUND;
  private int rounds;
  private boolean told;

  private Formation(
      ActorContext<Wire> context,
      TimerScheduler<Wire> timers,
      List<String> contacts,
      NodeContext node) {
    var keys = new Keys(context.getSystem().settings().config());
    this.node = node;
    this.begun = now();
    this.context = context;
    this.timers = timers;
    this.cluster = Cluster.get(context.getSystem());
    this.log = Logging.getLogger(Adapter.toClassic(context.getSystem()), Formation.class);
    this.contacts = contacts;
    this.deciding =
        Contacts.deciding(
            contacts,
            context.getSystem().settings().config(),
            cluster.selfMember().address(),
            node.id().name());
    this.identities =
        Adapter.toClassic(
            context.messageAdapter(
                ActorIdentity.class, it -> new Identified(it.correlationId().toString())));
    this.joinCheck =
        new JoinCheck(
            cluster.selfMember().address().toString(),
            contacts,
            begun.plus(keys.duration("troupe.cluster.max-join-delay", Duration.ZERO)));
    this.state =
        new FormationState(
            contacts,
            deciding,
            keys.duration("pekko.cluster.seed-node-timeout", POSITIVE),
            keys.duration("pekko.cluster.split-brain-resolver.stable-after", POSITIVE));
  }

  /**
   * @param contacts the addresses of the nodes that vote, in the same order on all nodes
   */
  public static void start(ActorSystem<?> system, List<String> contacts, NodeContext node) {
    Behavior<Wire> behavior =
        Actors.withTimers(
            (context, timers) -> {
              timers.startTimerWithFixedDelay(Round.NEXT, Duration.ZERO, ROUND);
              return Behaviors.receiveMessage(
                  new Formation(context, timers, contacts, node)::receive);
            });
    Actors.start(system, NAME, behavior);
  }

  private Behavior<Wire> receive(Wire message) {
    if (cluster.isTerminated()) {
      return Behaviors.stopped(); // It would take this node for one that has yet to join.
    }
    Greeting self = greeting(true);
    switch (message) {
      case Greeting greeting when self.members().isEmpty() && isForeign(greeting, self) -> {
        if (greetedByForeign.lasts(true, USUAL, now())) {
          node.trace()
              .emit(
                  "foreign-cluster", "member", greeting.address(), "contacts", greeting.contacts());
          greetedByForeign.reset();
        }
      }
      case Greeting greeting -> {
        state.hear(greeting, now());
        if (self.members().isEmpty()) {
          joinCheck.received(greeting, now());
        }
        if (greeting.answer()) {
          greet(greeting.address(), greeting(false));
        }
      }
      case Identified(var address) -> joinCheck.identified(address);
      case Round next -> {
        preventSelfJoin(self);
        others(self).stream()
            .filter(contact -> !self.reachable().contains(contact))
            .forEach(contact -> greet(contact, self));
      }
      default -> {
        return Behaviors.unhandled();
      }
    }
    adjustRound(self);
    List<String> awaited = self.members().isEmpty() ? joinCheck.awaited(now()) : List.of();
    if (delayed.lasts(!awaited.isEmpty(), USUAL, now())) {
      node.trace().emit("join-delayed", "members", awaited);
      delayed.reset();
    }
    if (!awaited.isEmpty()) {
      if (message == Round.NEXT) {
        // Unlike a greeting, this also gets a reply from a member that runs no formation.
        awaited.forEach(it -> formationAt(it).tell(new Identify(it), identities));
      }
      return Behaviors.same();
    }
    if (self.members().isEmpty() && joinCheck.isStillLeaving(now())) {
      return Behaviors.same();
    }
    switch (state.step(self, reachable(), now())) {
      case NOTHING -> logMissingContacts(self);
      case FOUND -> {
        log.info(
            "No Pekko cluster is running yet, so this node starts one, with {}", state.waiting());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
      }
      case JOIN -> join(state.joined());
      case END -> {
        String reason = "More of %s are in another cluster".formatted(deciding);
        return Exit.because(context.getSystem(), node.trace(), reason);
      }
    }
    return Behaviors.same();
  }

  private void adjustRound(Greeting self) {
    boolean isIdle =
        !self.members().isEmpty() && self.reachable().containsAll(contacts) && state.hearsNobody();
    Duration next = isIdle ? IDLE_ROUND : ROUND;
    if (!next.equals(round)) {
      round = next;
      timers.startTimerWithFixedDelay(Round.NEXT, next);
    }
  }

  /**
   * Pekko's first seed node forms a cluster alone if no other responds. A list without this node
   * replaces that process. It is sent twice, because the first can precede Pekko's own start.
   */
  private void preventSelfJoin(Greeting self) {
    List<String> seeds = context.getSystem().settings().config().getStringList(Contacts.SEEDS);
    if (rounds < 2 && seeds.indexOf(self.address()) == 0 && self.members().isEmpty()) {
      rounds++;
      if (!state.hasFounded()) {
        join(others(self));
      }
    }
  }

  /** A cluster keeps greeting a stopped voter, whose address another application may now have. */
  private boolean isForeign(Greeting greeting, Greeting self) {
    return greeting.sharesNoneOf(others(self))
        && !RecordedPeers.contains(context.getSystem(), greeting.name());
  }

  private List<String> others(Greeting self) {
    return contacts.stream().filter(it -> !it.equals(self.address())).toList();
  }

  /** After a long wait, also tries Pekko's own join, since some contacts may not send greetings. */
  private void logMissingContacts(Greeting self) {
    boolean isAlone = self.members().isEmpty() && state.joined().isEmpty();
    if (!told && isAlone && now().minus(begun).compareTo(USUAL) > 0) {
      told = true;
      log.info("Waiting for more than half of {}; reachable so far: {}", contacts, state.waiting());
      join(others(self));
    }
  }

  /** Pekko retries these nodes until the join succeeds. */
  private void join(List<String> members) {
    cluster
        .manager()
        .tell(new JoinSeedNodes(members.stream().map(AddressFromURIString::parse).toList()));
  }

  private Greeting greeting(boolean answer) {
    Member self = cluster.selfMember();
    var members = new TreeSet<Long>();
    if (self.status()
        != MemberStatus.removed()) { // a node that has not joined yet is also "removed"
      members.add(self.uniqueAddress().longUid());
      cluster.state().getMembers().forEach(it -> members.add(it.uniqueAddress().longUid()));
    }
    return new Greeting(
        self.address().toString(),
        self.uniqueAddress().longUid(),
        members,
        state.founder(),
        answer,
        List.copyOf(reachable()),
        leaving(),
        node.id().name(),
        contacts);
  }

  private List<String> leaving() {
    return reachableMembers().stream()
        .filter(it -> List.of(MemberStatus.leaving(), MemberStatus.exiting()).contains(it.status()))
        .map(it -> it.address().toString())
        .toList();
  }

  private Set<String> reachable() {
    var reachable = new LinkedHashSet<String>();
    reachableMembers().forEach(it -> reachable.add(it.address().toString()));
    return reachable;
  }

  private List<Member> reachableMembers() {
    CurrentClusterState now = cluster.state();
    var members = new ArrayList<Member>();
    now.getMembers().forEach(members::add);
    members.removeAll(now.getUnreachable());
    return members;
  }

  private void greet(String address, Greeting greeting) {
    formationAt(address).tell(greeting, ActorRef.noSender());
  }

  private ActorSelection formationAt(String address) {
    return Adapter.toClassic(context).actorSelection(address + "/system/" + NAME);
  }

  private Duration now() {
    return Duration.ofNanos(node.monotonic().nanos());
  }
}
