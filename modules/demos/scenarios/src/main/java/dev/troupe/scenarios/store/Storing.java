package dev.troupe.scenarios.store;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.convergence.Convergence;
import dev.troupe.checkers.session.Guarantee;
import dev.troupe.checkers.session.SessionGuarantee;
import dev.troupe.core.node.NodeId;
import dev.troupe.harness.run.Clients;
import dev.troupe.harness.script.Workload.Setting;
import dev.troupe.node.Roles;
import dev.troupe.node.StoreRole;
import dev.troupe.node.StoreRole.Parts;
import dev.troupe.replication.antientropy.AntiEntropyKeeper;
import dev.troupe.replication.store.Ring;
import dev.troupe.replication.store.Store;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Listener;
import dev.troupe.scenarios.store.checkers.EveryWriteSurvives;
import dev.troupe.scenarios.store.checkers.EverybodyIsServed;
import dev.troupe.scenarios.store.checkers.NoItemLost;
import dev.troupe.scenarios.store.checkers.NobodyIsStale;
import dev.troupe.scenarios.store.checkers.NothingInvented;
import dev.troupe.scenarios.store.checkers.OnlyConcurrentSiblings;
import dev.troupe.scenarios.store.checkers.OnlyDifferencesMove;
import dev.troupe.scenarios.store.checkers.OnlyTheShareMoves;
import dev.troupe.scenarios.store.checkers.QuorumReadsSeeWrites;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Nodes that store keys, and clients that read and write them. */
public final class Storing {

  static final String KEYS = "keys";

  private static final String REPAIR = "troupe.store.read-repair";
  private static final Config OFF = ConfigFactory.parseMap(Map.of(REPAIR, "off"));
  private static final int PARTITIONS = 16;
  private static final int REPLICATION_FACTOR = 3;

  /** The checkers of every workload without sessions. */
  private static final Checker[] CHECKERS = {
    new EveryWriteSurvives(),
    new NobodyIsStale(),
    new OnlyConcurrentSiblings(),
    new NothingInvented()
  };

  private Storing() {}

  /** {@code storing}: each client reads and writes its own keys with quorums. */
  public static Job notes() {
    return hinted("storing", StoredValues.NOTES, new QuorumReadsSeeWrites());
  }

  /** {@code roaming}: like {@code storing}, through a different node for each request. */
  public static Job roaming() {
    return job("roaming", it -> onlyHints(it, StoredValues.NOTES, true), new QuorumReadsSeeWrites())
        .nodeSetting(REPAIR, "off")
        .twin(
            "store",
            "one replica's reply is enough, at every consistency level",
            rewriting(StoreProxies::hasty));
  }

  /** {@code drifting}: like {@code storing}, with read repair instead of hints. */
  public static Job drifting() {
    var unhinted = new StoreRole(StoreWithoutHints::create);
    Roles.Role unrepaired = (id, config) -> unhinted.prepare(id, OFF.withFallback(config));
    return job("drifting", it -> clients(it, StoredValues.NOTES, false), new QuorumReadsSeeWrites())
        .nodeSetting("troupe.store.ask-all-every", "1")
        .running(Roles.standard().with("store", unhinted))
        .twin("repair", "no read repair", Roles.standard().with("store", unrepaired));
  }

  /** {@code comparing}: like {@code storing}, with anti-entropy instead of hints. */
  public static Job comparing() {
    Function<ClientContext, Clients> clients =
        context -> {
          new Listener(context, "homes-settled", "brought", "sent", "moved");
          return clients(context, StoredValues.NOTES, false);
        };
    return job("comparing", clients, new QuorumReadsSeeWrites(), new OnlyDifferencesMove())
        .nodeSetting(REPAIR, "off")
        .nodeSetting("troupe.anti-entropy.interval", "5s")
        .running(
            stores(parts -> StoreWithoutHints.withAntiEntropy(parts, AntiEntropyKeeper::create)))
        .twin(
            "merkle",
            "no Merkle tree: replicas exchange all their data",
            stores(parts -> StoreWithoutHints.withAntiEntropy(parts, FullComparison::create)));
  }

  /** {@code growing}: a node joins while clients read and write. */
  public static Job growing() {
    return moving("growing", 1, false, Duration.ofSeconds(5))
        .checkedBy(new OnlyTheShareMoves())
        .twin(
            "partition",
            "a key's placement is its hash modulo the number of nodes",
            Roles.standard().with("store", new StoreRole(Parts::store, Modulo::next)));
  }

  /** {@code churning}: two nodes join, and then the first node leaves. */
  public static Job churning() {
    return moving("churning", 2, true, Duration.ofSeconds(25))
        .twin(
            "store",
            "one replica's reply is enough, at every consistency level",
            rewriting(StoreProxies::hasty));
  }

  private static Job moving(String name, int coming, boolean goes, Duration pace) {
    Function<ClientContext, Clients> clients =
        context -> {
          new Listener(context, "partition-taken", "of");
          var newcomers = new RingChanges(context, StoredValues.NOTES, coming, goes, pace);
          return new StoringClients(context, StoredValues.NOTES, newcomers, true);
        };
    return agreeing(job(name, clients, new QuorumReadsSeeWrites()))
        .fewest(REPLICATION_FACTOR + coming)
        .reached("partition-taken", run -> run.later("partition-taken"))
        .nodeSetting("troupe.store.nodes", nodes -> nodes.subList(0, nodes.size() - coming));
  }

  /** Makes the nodes agree on the ring by consensus, so that they can join and leave. */
  public static Job agreeing(Job store) {
    return store
        .nodeSetting("troupe.store.ring", "agreed")
        .nodeSetting(
            "troupe.replicated-log.groups.coordination.voters",
            nodes -> nodes.subList(0, Math.min(REPLICATION_FACTOR, nodes.size())));
  }

  /** {@code visiting}: clients with sessions use a different node for each request. */
  public static Job visiting() {
    return store("visiting", context -> new VisitingClients(context, ring(context)))
        .checkedBy(
            new SessionGuarantee(Guarantee.READ_YOUR_WRITES),
            new SessionGuarantee(Guarantee.MONOTONIC_READS),
            SessionGuarantee.all(),
            new Convergence())
        .figures(run -> new RunStatistics(run).visits())
        .twin("session", "nodes ignore the client's session", rewriting(StoreProxies::sessions))
        .twin(
            "store",
            "nodes cache replies for ten minutes, unless the client's session is newer",
            stores(StoreProxies::cached));
  }

  /** {@code carting}: clients fill shared carts, and one replica's reply is enough. */
  public static Job carts() {
    return hinted("carting", StoredValues.CARTS, new NoItemLost(), new EverybodyIsServed())
        .twin(
            "store",
            "writes need a majority of replicas, at every consistency level",
            rewriting(StoreProxies::strict));
  }

  /** Disables read repair, so that only hints bring a replica up to date. */
  private static Job hinted(String name, StoredValues values, Checker... checkers) {
    return job(name, it -> onlyHints(it, values, false), checkers)
        .nodeSetting(REPAIR, "off")
        .twin(
            "hints",
            "no hints are stored for a replica that missed a write",
            stores(StoreWithoutHints::create))
        .twin(
            "version",
            "last write wins: a read returns only the sibling with the latest timestamp",
            stores(LastWriteWins::create));
  }

  /** {@code keys} (default 2) is the number of keys per client, or the number of shared carts. */
  private static Job job(String name, Function<ClientContext, Clients> clients, Checker... more) {
    return store(name, clients).checkedBy(CHECKERS).checkedBy(more);
  }

  private static Roles stores(StoreRole.Start store) {
    return Roles.standard().with("store", new StoreRole(store));
  }

  private static Roles rewriting(UnaryOperator<Store.Command> change) {
    return stores(parts -> StoreProxies.before(parts, context -> change));
  }

  private static Job store(String name, Function<ClientContext, Clients> clients) {
    return new Job(name, clients)
        .settings(FixedRateClients.SETTINGS)
        .settings(Map.of(KEYS, Setting.COUNT))
        .fewest(REPLICATION_FACTOR)
        .hosting("store")
        .keepingMembers()
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .nodeSetting("troupe.store.nodes", nodes -> nodes)
        .nodeSetting("troupe.store.partitions", PARTITIONS)
        .nodeSetting("troupe.store.replication-factor", REPLICATION_FACTOR)
        .reached("node-crashed", run -> run.later("crashed"))
        .reached("written-while-a-home-was-down", run -> new RunStatistics(run).writtenWhileDown())
        .reached("siblings-read", run -> new RunStatistics(run).siblingsRead())
        .reached("hints-replayed", run -> new RunStatistics(run).hintsReplayed())
        .tracePoints("dot-given", "hints-replayed", "hints-left-over", "level-changed")
        .figures(run -> new RunStatistics(run).figures());
  }

  /** Records restored disks for {@link NobodyIsStale}, because no hint repairs those. */
  private static Clients onlyHints(ClientContext context, StoredValues values, boolean roam) {
    new Listener(context, "disk-changed", "change");
    return clients(context, values, roam);
  }

  private static Clients clients(ClientContext context, StoredValues values, boolean roam) {
    var reader = ReplicaReader.looks(context, values, ring(context));
    return new StoringClients(context, values, reader, roam);
  }

  private static Ring ring(ClientContext context) {
    var nodes = context.world().nodes().stream().map(NodeId::new).toList();
    return new Ring(nodes, PARTITIONS, REPLICATION_FACTOR);
  }
}
