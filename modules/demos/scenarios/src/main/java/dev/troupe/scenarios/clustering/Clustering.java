package dev.troupe.scenarios.clustering;

import dev.troupe.coordination.pekko.TroupeLease;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.run.Clients;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.clustering.SigningSingleton.Right;
import dev.troupe.scenarios.coordination.checkers.CountsRise;
import dev.troupe.scenarios.coordination.checkers.OneLeaderAtATime;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Listener;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The workloads of this package. */
public final class Clustering {

  private static final String ROLE = "clerk";
  private static final String COUNTERS = "counters";
  private static final String CARTS = "carts";

  private Clustering() {}

  /** A singleton signs, and only cluster membership ensures that it is unique. */
  public static Job clustering() {
    return singleton("clustering")
        .hosting(ROLE)
        .running(clerks(false, (system, register) -> new Term(register)))
        .twin(
            "resolver",
            "a node that is unreachable for four seconds is downed, by either side",
            "pekko.cluster.downing-provider-class",
            NaiveDowning.class.getName());
  }

  /** A singleton with a lease signs, and the database checks its fencing token. */
  public static Job leasing() {
    return singleton("leasing")
        .electingRarely()
        .hosting("coordination", ROLE)
        .running(leased(true))
        .twin("fencing", "the database does not check fencing tokens", leased(false))
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .nodeSetting("troupe.replicated-log.groups.coordination.voters", nodes -> nodes)
        .nodeSetting("troupe.coordination.lease-ttl", "8s")
        .nodeSetting("pekko.cluster.singleton.use-lease", "troupe.lease")
        .nodeSetting("pekko.cluster.singleton.lease-retry-interval", "1s");
  }

  private static Roles leased(boolean isFenced) {
    return clerks(
        isFenced,
        (system, register) -> TroupeLease.ofSingleton(system, SigningSingleton.NAME)::token);
  }

  /** Customers on all nodes add to sharded counters. */
  public static Job sharding() {
    return new Job("sharding", Clustering::hearingOfAdditions)
        .inCluster()
        .hosting(COUNTERS)
        .sharing(Counts.SCHEMA)
        .running(counters(true))
        .twin(
            "wal",
            "an increment is acknowledged at once, and saved once per second",
            counters(false))
        .checkedBy(new OneLeaderAtATime(), new CountsRise())
        .reached("counter-moved", run -> Moves.of(run).moved())
        .tracePoints("member-up")
        .marks(Marks.GENERAL.line("counted", "signed").unlisted("counted"))
        .figures(run -> Moves.of(run).figures());
  }

  private static Roles counters(boolean areSavedFirst) {
    return Roles.standard()
        .with(
            COUNTERS,
            (id, config) -> {
              var counts = Counts.of(config);
              return (node, spawner) -> {
                Counter.start(spawner.system(), node, counts, areSavedFirst);
                spawner.spawn(Customers.create(node, Counts.NAMES), "customers");
              };
            });
  }

  /** Customers on all nodes fill sharded carts, which are event-sourced. */
  public static Job filling() {
    return new Job("filling", Clustering::hearingOfAdditions)
        .inCluster()
        .electingRarely()
        .hosting(CARTS)
        .running(carts("troupe.cluster-journal"))
        .nodeSetting("troupe.cluster-journal.nodes", nodes -> nodes)
        .nodeSetting("troupe.cluster-journal.groups", 2)
        .twin("journal", "each node has only a local journal", carts("troupe.journal"))
        .checkedBy(new CountsRise())
        .reached("cart-moved", run -> Moves.of(run).moved())
        .tracePoints("member-up", "signed")
        .marks(Marks.GENERAL.line("counted", "signed").unlisted("counted"))
        .figures(run -> Moves.of(run).figures());
  }

  private static Roles carts(String journal) {
    return Roles.standard()
        .starting(
            CARTS,
            (node, spawner) -> {
              Cart.start(spawner.system(), node, journal);
              spawner.spawn(Customers.create(node, Cart.NAMES), "customers");
            });
  }

  private static Clients hearingOfAdditions(ClientContext context) {
    return new Listener(context, "signed", "of", "since")
        .and("counted", "of", "took", "count")
        .untilAllAreUp()
        .staying(Duration.ofSeconds(5));
  }

  private static Job singleton(String name) {
    return new Job(name, context -> new Listener(context, "signed", "since"))
        .inCluster()
        .group(SigningSingleton.NAME)
        .sharing(SignatureTable.SCHEMA)
        .checkedBy(new OneLeaderAtATime())
        .reached("another-singleton", Clustering::successors)
        .reached("stale-write-attempted", Clustering::stale)
        .tracePoints("signing")
        .marks(Marks.GENERAL.line("signed", "signed").unlisted("signing"))
        .figures(Clustering::figures);
  }

  private static Roles clerks(
      boolean isFenced, BiFunction<ActorSystem<?>, SignatureTable, Right> right) {
    return Roles.standard()
        .with(
            ROLE,
            (id, config) -> {
              var register = SignatureTable.of(config, isFenced);
              return (node, spawner) ->
                  spawner.spawn(
                      Behaviors.<Void>setup(
                          context -> {
                            ActorSystem<?> system = context.getSystem();
                            SigningSingleton.start(
                                context, node, register, () -> right.apply(system, register));
                            return Behaviors.empty();
                          }),
                      ROLE);
            });
  }

  private static long successors(Recording run) {
    return run.later().stream()
        .filter(event -> event.what().equals("leader-elected"))
        .filter(event -> event.text("group").equals(SigningSingleton.NAME))
        .count();
  }

  private static long stale(Recording run) {
    return run.later("write-refused")
        + run.later().stream()
            .filter(event -> event.what().equals("write-accepted"))
            .filter(event -> event.number("token") < event.number("highest"))
            .count();
  }

  private static Map<String, Number> figures(Recording run) {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("signed", run.history().calls("signed").size());
    figures.put("refused", run.later("write-refused"));
    return figures;
  }
}
