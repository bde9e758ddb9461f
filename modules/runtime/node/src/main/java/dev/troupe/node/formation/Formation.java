package dev.troupe.node.formation;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.JoinSeedNodes;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.LoggingAdapter;

/** The actor that exchanges greetings with the seed nodes, and acts on {@link FormationState}. */
public final class Formation {

  /** The setting that lists the seed nodes (contacts). */
  public static final String CONTACTS = "pekko.cluster.seed-nodes";

  private static final String NAME = "formation";
  private static final Duration ROUND = Duration.ofMillis(250);

  /** A node that waits longer than this logs which nodes it is waiting for. */
  private static final Duration USUAL = Duration.ofSeconds(10);

  private static final Duration POSITIVE = Duration.ofMillis(1);

  sealed interface Message permits Greeting, Round {}

  private enum Round implements Message {
    NEXT
  }

  private final ActorContext<Message> context;
  private final Cluster cluster;
  private final LoggingAdapter log;
  private final List<String> contacts;
  private final FormationState state;
  private final Duration begun = now();
  private boolean told;

  private Formation(ActorContext<Message> context, Config config) {
    var keys = new Keys(config);
    this.context = context;
    this.cluster = Cluster.get(context.getSystem());
    this.log = Logging.getLogger(Adapter.toClassic(context.getSystem()), Formation.class);
    this.contacts = keys.texts(CONTACTS);
    this.state =
        new FormationState(
            contacts,
            keys.duration("pekko.cluster.seed-node-timeout", POSITIVE),
            keys.duration("pekko.cluster.split-brain-resolver.stable-after", POSITIVE));
  }

  /**
   * Returns the seed nodes to hand to Pekko. The list is normally empty, because Pekko's first seed
   * node would form a cluster alone if no other responds, and each join attempt is expensive for
   * existing members. A node that is its own only contact forms its cluster immediately.
   */
  public static List<String> seeds(Config config) {
    String self =
        "pekko://troupe@%s:%d"
            .formatted(
                config.getString("pekko.remote.artery.canonical.hostname"),
                config.getInt("pekko.remote.artery.canonical.port"));
    List<String> all = new Keys(config).texts(CONTACTS);
    return all.stream().allMatch(self::equals) ? all : List.of();
  }

  /**
   * @param config the configuration with the full list of contacts
   */
  public static void start(ActorSystem<?> system, Config config) {
    system.systemActorOf(
        Behaviors.supervise(behavior(config)).onFailure(SupervisorStrategy.resume()),
        NAME,
        Props.empty());
  }

  private static Behavior<Message> behavior(Config config) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(Round.NEXT, Duration.ZERO, ROUND);
                  var formation = new Formation(context, config);
                  // The replicator can also stop when only this node's previous incarnation is
                  // removed. The node could then never discover actors or locate shards again.
                  var data = DistributedData.get(Adapter.toClassic(context.getSystem()));
                  context.watch(Adapter.toTyped(data.replicator()));
                  return Behaviors.receive(Message.class)
                      .onMessage(Message.class, formation::receive)
                      .onSignal(
                          Terminated.class,
                          any -> formation.end("Distributed Data has stopped on this node"))
                      .build();
                }));
  }

  private Behavior<Message> end(String reason) {
    var shutdown = CoordinatedShutdown.get(context.getSystem());
    if (shutdown.getShutdownReason().isEmpty()) {
      log.warning("{}: this node exits, and rejoins when it is restarted", reason);
    }
    shutdown.run(CoordinatedShutdown.clusterDowningReason());
    return Behaviors.stopped();
  }

  private Behavior<Message> receive(Message message) {
    Greeting self = greeting(true);
    switch (message) {
      case Greeting greeting -> {
        state.hear(greeting, now());
        if (greeting.answer()) {
          greet(greeting.address(), greeting(false));
        }
      }
      case Round next ->
          contacts.stream()
              .filter(contact -> !contact.equals(self.address()) && !reachable().contains(contact))
              .forEach(contact -> greet(contact, self));
    }
    return switch (state.step(self, reachable(), now())) {
      case NOTHING -> {
        logMissingContacts(self);
        yield Behaviors.same();
      }
      case FOUND -> {
        log.info("Forming a new cluster with {}", state.waiting());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        yield Behaviors.same();
      }
      case JOIN -> {
        join(state.joined());
        yield Behaviors.same();
      }
      case END -> end("More of %s are in another cluster".formatted(contacts));
    };
  }

  /** After a long wait, also tries Pekko's own join, since some contacts may not send greetings. */
  private void logMissingContacts(Greeting self) {
    boolean isAlone = self.members().isEmpty() && state.joined().isEmpty();
    if (!told && isAlone && now().minus(begun).compareTo(USUAL) > 0) {
      told = true;
      log.info("Waiting for more than half of {}; reachable so far: {}", contacts, state.waiting());
      join(contacts.stream().filter(it -> !it.equals(self.address())).toList());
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
        answer);
  }

  private Set<String> reachable() {
    CurrentClusterState now = cluster.state();
    var reachable = new LinkedHashSet<String>();
    for (Member member : now.getMembers()) {
      if (!now.getUnreachable().contains(member)) {
        reachable.add(member.address().toString());
      }
    }
    return reachable;
  }

  private void greet(String address, Greeting greeting) {
    Adapter.toClassic(context)
        .actorSelection(address + "/system/" + NAME)
        .tell(greeting, ActorRef.noSender());
  }

  private static Duration now() {
    return Duration.ofNanos(System.nanoTime());
  }
}
