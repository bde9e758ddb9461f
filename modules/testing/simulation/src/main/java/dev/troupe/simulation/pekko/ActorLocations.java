package dev.troupe.simulation.pekko;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.LocalActorRef;
import org.apiguardian.api.API;

/** Tracks on which nodes singletons and sharded entities run. */
@API(status = API.Status.INTERNAL)
public final class ActorLocations {

  private static final String MANAGER = "singletonManager";
  private static final String SHARDING = "sharding";
  private static final String COORDINATOR = "Coordinator";
  private static final String SHARDING_PACKAGE = "org.apache.pekko.cluster.sharding.";

  /** For each singleton, the incarnations in which it has started and not stopped, newest last. */
  private final Map<String, List<Incarnation>> singletons = new TreeMap<>();

  private final Map<String, List<Incarnation>> entities = new TreeMap<>();

  /** Entities with more than one such incarnation, counting crashed ones. */
  private final TreeSet<String> several = new TreeSet<>();

  ActorLocations() {}

  void began(Incarnation incarnation, ActorCell cell) {
    ActorPath actor = cell.self().path();
    if (isSingleton(actor)) {
      add(singletons, singleton(actor), incarnation);
    } else if (isEntity(cell)) {
      String entity = entity(actor);
      if (add(entities, entity, incarnation) > 1) {
        several.add(entity);
      }
    }
  }

  void ended(Incarnation incarnation, ActorCell cell) {
    ActorPath actor = cell.self().path();
    if (isSingleton(actor)) {
      remove(singletons, singleton(actor), incarnation);
    } else if (isEntity(cell)) {
      remove(entities, entity(actor), incarnation);
    }
  }

  private static int add(Map<String, List<Incarnation>> all, String what, Incarnation incarnation) {
    List<Incarnation> incarnations = all.computeIfAbsent(what, first -> new ArrayList<>(1));
    incarnations.removeIf(other -> !other.alive());
    incarnations.add(incarnation);
    return incarnations.size();
  }

  private static void remove(
      Map<String, List<Incarnation>> all, String what, Incarnation incarnation) {
    List<Incarnation> incarnations = all.get(what);
    if (incarnations != null && incarnations.remove(incarnation) && incarnations.isEmpty()) {
      all.remove(what);
    }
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
    return running(singletons.get(name));
  }

  /** Returns the nodes on which any singleton runs. */
  public List<String> ofSingletons() {
    var nodes = new TreeSet<String>();
    singletons.values().forEach(incarnations -> nodes.addAll(running(incarnations)));
    return List.copyOf(nodes);
  }

  /** Returns the entities that run on several nodes, with those nodes. */
  public Map<String, List<String>> ofEntitiesOnSeveral() {
    if (several.isEmpty()) { // a fast path, since invariants call this after every step
      return Map.of();
    }
    several.removeIf(entity -> entities.getOrDefault(entity, List.of()).size() < 2);
    var found = new TreeMap<String, List<String>>();
    for (String entity : several) {
      List<String> nodes = running(entities.get(entity));
      if (nodes.size() > 1) {
        found.put(entity, nodes);
      }
    }
    return found;
  }

  /** Leaves out crashed and paused nodes. */
  private static List<String> running(List<Incarnation> incarnations) {
    return incarnations == null
        ? List.of()
        : incarnations.stream()
            .filter(it -> it.alive() && !it.paused())
            .map(Incarnation::name)
            .toList();
  }
}
