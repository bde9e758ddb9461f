package dev.troupe.simulation.pekko;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.FSM;
import org.apache.pekko.actor.LocalActorRef;
import org.apiguardian.api.API;

/** Tracks on which nodes singletons and sharded entities run. */
@API(status = API.Status.INTERNAL)
public final class ActorLocations {

  private static final String MANAGER = "singletonManager";
  private static final String PROXY = "singletonProxy";
  private static final String OWN_DATA_CENTER = "-no-dc";
  private static final String REGION_PROXY = "Proxy";
  private static final String SHARDING = "sharding";
  private static final String COORDINATOR = "Coordinator";
  private static final String SHARDING_PACKAGE = "org.apache.pekko.cluster.sharding.";

  private static final String MANAGER_CLASS =
      "org.apache.pekko.cluster.singleton.ClusterSingletonManager";
  private static final String REPLICATOR_CLASS = "org.apache.pekko.cluster.ddata.Replicator";

  private final Instances singletons = new Instances();
  private final Instances entities = new Instances();
  private final Instances proxies = new Instances();
  private final Instances regions = new Instances();
  private final Instances daemons = new Instances();
  private final Instances stoppedReplicators = new Instances();
  private final Map<ActorCell, Incarnation> managers = new LinkedHashMap<>();

  private boolean hasStarted;

  ActorLocations() {}

  /** Returns whether an actor has started since the previous call. */
  public boolean takeHasStarted() {
    boolean had = hasStarted;
    hasStarted = false;
    return had;
  }

  void began(Incarnation incarnation, ActorCell cell) {
    hasStarted = true;
    ActorPath actor = cell.self().path();
    if (is(MANAGER_CLASS, cell)) {
      managers.values().removeIf(it -> !it.alive());
      managers.put(cell, incarnation);
    } else if (isManaged(cell)) {
      singletons.add(managedBy(actor.parent()), incarnation);
    } else if (isPlacedByTroupe(cell)) {
      singletons.add(actor.parent().name(), incarnation);
    } else if (isPartition(actor)) {
      entities.add(partition(actor), incarnation);
    } else if (isEntity(cell)) {
      entities.add(entity(actor), incarnation);
    } else if (is(SHARDING_PACKAGE + "ShardRegion", cell)) {
      regions.add(actor.name(), incarnation);
    } else if (actor.name().startsWith(PROXY) && actor.name().endsWith(OWN_DATA_CENTER)) {
      String name = actor.name();
      proxies.add(
          name.substring(PROXY.length(), name.length() - OWN_DATA_CENTER.length()), incarnation);
    }
  }

  void ended(Incarnation incarnation, ActorCell cell) {
    ActorPath actor = cell.self().path();
    if (isManaged(cell)) {
      singletons.remove(managedBy(actor.parent()), incarnation);
    } else if (isPlacedByTroupe(cell)) {
      singletons.remove(actor.parent().name(), incarnation);
    } else if (isPartition(actor)) {
      entities.remove(partition(actor), incarnation);
    } else if (isEntity(cell)) {
      entities.remove(entity(actor), incarnation);
    } else if (is(REPLICATOR_CLASS, cell)) {
      stoppedReplicators.add(actor.name(), incarnation);
    }
    managers.remove(cell);
  }

  private static boolean is(String type, ActorCell actor) {
    return actor.props().actorClass().getName().equals(type);
  }

  /** A manager's other child is a helper of Pekko's. */
  private boolean isManaged(ActorCell actor) {
    return actor.parent() instanceof ActorRefWithCell parent
        && managers.containsKey(parent.underlying())
        && !actor.props().actorClass().getName().startsWith(MANAGER_CLASS);
  }

  /** Sagas, outboxes and views run below the path of a singleton, but without Pekko's manager. */
  private boolean isPlacedByTroupe(ActorCell actor) {
    return isSingleton(actor.self().path().parent())
        && actor.parent() instanceof LocalActorRef parent
        && !isManaged(parent.underlying());
  }

  /** The shards of sagas and the partitions of participants count as entities. */
  private static boolean isPartition(ActorPath actor) {
    return actor.name().startsWith("partition-")
        && actor.parent().name().startsWith("troupe-partitions-");
  }

  private static String partition(ActorPath actor) {
    return actor.parent().name() + "/" + actor.name();
  }

  /** A classic singleton has the path of its manager as its name. */
  private static String managedBy(ActorPath manager) {
    return isCoordinator(manager)
        ? manager.name()
        : manager.toStringWithoutAddress().replaceFirst("^/system/" + MANAGER, "");
  }

  static boolean isSingleton(ActorPath actor) {
    ActorPath manager = actor.parent();
    return manager.name().startsWith(MANAGER)
            && manager.name().length() == MANAGER.length() + actor.name().length()
            && manager.name().endsWith(actor.name())
        || actor.name().equals("singleton") && isCoordinator(manager);
  }

  private static boolean isCoordinator(ActorPath manager) {
    return manager.name().endsWith(COORDINATOR) && manager.parent().name().equals(SHARDING);
  }

  static String singleton(ActorPath actor) {
    return isCoordinator(actor.parent()) ? actor.parent().name() : actor.name();
  }

  static boolean isShard(ActorCell actor) {
    return actor.props().actorClass().getName().equals(SHARDING_PACKAGE + "Shard");
  }

  /** A shard also has helpers of Pekko's as children, and an entity can have any of their names. */
  static boolean isEntity(ActorCell actor) {
    return actor.parent() instanceof LocalActorRef parent
        && isShard(parent.underlying())
        && !actor.props().actorClass().getName().startsWith(SHARDING_PACKAGE);
  }

  /** For the recipient of an application's message, of which only the path is known. */
  static boolean isEntityPath(ActorPath actor) {
    ActorPath region = actor.parent().parent();
    return region.parent().name().equals(SHARDING) && !isCoordinator(region);
  }

  static String entity(ActorPath actor) {
    return actor.parent().parent().name()
        + "/"
        + URLDecoder.decode(actor.name(), StandardCharsets.UTF_8);
  }

  /** Returns the nodes on which this singleton runs, newest last. */
  public List<String> ofSingleton(String name) {
    return singletons.nodesOf(name);
  }

  /** Returns the nodes on which any singleton runs. */
  public List<String> ofSingletons() {
    return singletons.nodes();
  }

  public List<String> ofStoppedReplicators() {
    return stoppedReplicators.nodes();
  }

  /** Returns the entities that run on several nodes, with those nodes. */
  public Map<String, List<String>> ofEntitiesOnSeveral() {
    return entities.onSeveralNodes();
  }

  public Map<String, List<String>> ofSingletonsOnSeveral() {
    return singletons.onSeveralNodes();
  }

  /** Returns the singletons that no manager is in charge of. One that stopped by itself has one. */
  public Set<String> orphanedSingletons() {
    var orphans = withManagerIn(state -> true);
    orphans.addAll(proxies.names());
    orphans.removeAll(withManagerIn("Oldest"::equals));
    return orphans;
  }

  /** Called when a node declares a sharded daemon process; see {@code DaemonSites}. */
  public static void needsRegion(String type) {
    Incarnation node = Incarnation.running();
    if (node != null) {
      String region = URLEncoder.encode(type, StandardCharsets.UTF_8);
      node.node().sharedState().locations().daemons.add(region, node);
    }
  }

  /** Returns the daemon processes and proxied types of entities that have no region on any node. */
  public List<String> typesWithoutRegion() {
    List<String> running = regions.names();
    Set<String> coordinators = withManagerIn(state -> true);
    var proxied =
        running.stream()
            .filter(it -> it.endsWith(REGION_PROXY) && !coordinators.contains(it + COORDINATOR))
            .map(it -> it.substring(0, it.length() - REGION_PROXY.length()));
    return Stream.concat(daemons.names().stream(), proxied)
        .filter(it -> !running.contains(it))
        .toList();
  }

  /** Returns whether a manager has handed over a shard coordinator that no other has taken. */
  public boolean hasAbandonedCoordinator() {
    return withManagerIn("End"::equals).stream()
        .filter(orphanedSingletons()::contains)
        .anyMatch(it -> it.endsWith(COORDINATOR));
  }

  private Set<String> withManagerIn(Predicate<String> state) {
    var names = new TreeSet<String>();
    managers.forEach(
        (manager, node) -> {
          if (node.alive()
              && manager.actor() instanceof FSM<?, ?> it
              && state.test(it.stateName().toString())) {
            names.add(managedBy(manager.self().path()));
          }
        });
    return names;
  }
}
