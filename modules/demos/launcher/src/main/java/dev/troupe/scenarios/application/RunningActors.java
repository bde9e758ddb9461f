package dev.troupe.scenarios.application;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.trace.Trace;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;

/**
 * Finds the application's entities, singletons and top-level actors on this node, twice a second.
 * It reports each entity and singleton that has started or stopped since the previous round.
 */
final class RunningActors {
  static final String ENTITY_STARTED = "entity-started";

  /**
   * @param ids the first few
   */
  record Entities(String type, int count, List<String> ids) {}

  /**
   * @param actors the first few children of the guardian
   */
  record Listing(List<Entities> entities, List<String> singletons, List<String> actors) {}

  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final int MAX_LISTED = 12;

  /** Pekko's typed API names the manager of a singleton like this, followed by its name. */
  private static final String MANAGER = "singletonManager";

  private sealed interface Message {}

  private record Round() implements Message {}

  private record Found(ActorIdentity identity) implements Message {}

  private record Region(String type, SortedSet<String> ids) implements Message {}

  private record NoReply() implements Message {}

  private final Trace trace;
  private final SortedMap<String, SortedSet<String>> entities = new TreeMap<>();
  private SortedSet<String> singletons = new TreeSet<>();
  private SortedSet<String> foundSingletons = new TreeSet<>();
  private final SortedSet<String> foundActors = new TreeSet<>();
  private volatile Listing latest = new Listing(List.of(), List.of(), List.of());

  private RunningActors(Trace trace) {
    this.trace = trace;
  }

  static RunningActors start(ActorSystem<?> system) {
    var actors = new RunningActors(Troupe.get(system).node().trace());
    Behavior<Message> behavior =
        Actors.withTimers(
            (context, timers) -> {
              timers.startTimerWithFixedDelay(new Round(), INTERVAL);
              return Behaviors.receive(actors::receive);
            });
    Actors.start(system, "troupe-launcher-actors", behavior);
    return actors;
  }

  /** Thread-safe. */
  Listing latest() {
    return latest;
  }

  private Behavior<Message> receive(ActorContext<Message> context, Message message) {
    switch (message) {
      case Round round -> {
        publish();
        ask(context);
      }
      case Found(var identity) -> identity.getActorRef().ifPresent(it -> found(it.path()));
      case Region(var type, var ids) -> {
        SortedSet<String> before = entities.getOrDefault(type, new TreeSet<>());
        added(before, ids, id -> trace.emit(ENTITY_STARTED, "type", type, "id", id));
        added(ids, before, id -> trace.emit("entity-stopped", "type", type, "id", id));
        entities.put(type, ids);
      }
      case NoReply late -> {}
    }
    return Behaviors.same();
  }

  private void ask(ActorContext<Message> context) {
    var classic = Adapter.toClassic(context.getSystem());
    var replies = Adapter.toClassic(context.messageAdapter(ActorIdentity.class, Found::new));
    classic.actorSelection("/user/*").tell(new Identify(""), replies);
    classic.actorSelection("/system/" + MANAGER + "*/*").tell(new Identify(""), replies);
    var sharding = ClusterSharding.get(classic);
    for (String type : new TreeSet<>(sharding.getShardTypeNames())) {
      if (!isTroupes(type)) {
        context.pipeToSelf(
            Patterns.ask(
                sharding.shardRegion(type), ShardRegion.getShardRegionStateInstance(), INTERVAL),
            (reply, failure) ->
                reply instanceof ShardRegion.CurrentShardRegionState state
                    ? new Region(type, ids(state))
                    : new NoReply());
      }
    }
  }

  private static SortedSet<String> ids(ShardRegion.CurrentShardRegionState region) {
    var ids = new TreeSet<String>();
    region.getShards().forEach(shard -> ids.addAll(shard.getEntityIds()));
    return ids;
  }

  private void found(ActorPath path) {
    String name = URLDecoder.decode(path.name(), StandardCharsets.UTF_8);
    if (!isTroupes(name)) {
      (path.parent().name().startsWith(MANAGER) ? foundSingletons : foundActors).add(name);
    }
  }

  private static boolean isTroupes(String name) {
    return name.matches("(sharded-daemon-process-)?troupe-.*");
  }

  private void publish() {
    added(singletons, foundSingletons, name -> trace.emit("singleton-started", "name", name));
    added(foundSingletons, singletons, name -> trace.emit("singleton-stopped", "name", name));
    singletons = foundSingletons;
    latest =
        new Listing(
            entities.entrySet().stream()
                .map(it -> new Entities(it.getKey(), it.getValue().size(), first(it.getValue())))
                .toList(),
            List.copyOf(singletons),
            first(foundActors));
    foundSingletons = new TreeSet<>();
    foundActors.clear();
  }

  private static List<String> first(SortedSet<String> names) {
    return names.stream().limit(MAX_LISTED).toList();
  }

  private static void added(
      SortedSet<String> before, SortedSet<String> after, Consumer<String> each) {
    after.stream().filter(it -> !before.contains(it)).forEach(each);
  }
}
