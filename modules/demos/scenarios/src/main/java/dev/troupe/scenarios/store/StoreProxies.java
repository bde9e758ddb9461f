package dev.troupe.scenarios.store;

import dev.troupe.core.actor.Actors;
import dev.troupe.node.StoreRole.Parts;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.GetAfter;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.replication.store.Store.PutAfter;
import dev.troupe.scenarios.stage.Children;
import dev.troupe.scenarios.stage.UnannouncedContext;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Naive twins that are proxies for the real store and alter its requests. */
final class StoreProxies {

  private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

  /** A cached response and its expiry time. */
  private record Kept(Found found, long until) {}

  private StoreProxies() {}

  /** Waits for only one replica, at every consistency level. */
  static Store.Command hasty(Store.Command command) {
    return switch (command) {
      case Store.Get(var key, var level, var replyTo) -> new Store.Get(key, Level.ONE, replyTo);
      case Store.Put(var key, var value, var seen, var level, var replyTo) ->
          new Store.Put(key, value, seen, Level.ONE, replyTo);
      default -> command;
    };
  }

  /** Requires a majority of replicas for writes, at every consistency level. */
  static Store.Command strict(Store.Command command) {
    return command instanceof Store.Put(var key, var value, var seen, var level, var replyTo)
        ? new Store.Put(key, value, seen, Level.QUORUM, replyTo)
        : command;
  }

  /** Ignores the client's session. */
  static Store.Command sessions(Store.Command command) {
    return switch (command) {
      case GetAfter(var key, var seen, var level, var replyTo) ->
          new Store.Get(key, level, replyTo);
      case PutAfter(var key, var value, var seen, var written, var level, var to) ->
          value.isPresent()
              ? new Store.Put(key, value.get(), seen, level, to)
              : new Store.Delete(key, seen, level, to);
      default -> command;
    };
  }

  /** Caches responses, unless the client's session has seen something newer. */
  static Behavior<Store.Command> cached(Parts parts) {
    return before(
        parts,
        context -> {
          SortedMap<String, Kept> cache = new TreeMap<>();
          return command -> {
            if (!(command instanceof GetAfter(var key, var seen, var level, var replyTo))) {
              return command;
            }
            long now = parts.node().monotonic().nanos();
            var kept = cache.get(key);
            if (kept != null && kept.until() > now && covers(kept.found(), seen)) {
              replyTo.tell(kept.found());
              return null;
            }
            Consumer<GetReply> keeping =
                reply -> {
                  if (reply instanceof Found found) {
                    cache.put(found.key(), new Kept(found, now + TEN_MINUTES.toNanos()));
                  }
                  replyTo.tell(reply);
                };
            return new GetAfter(key, seen, level, Children.onReply(context, keeping));
          };
        });
  }

  private static boolean covers(Found found, VersionVector seen) {
    var context = found.siblings().context();
    return context.join(seen).equals(context);
  }

  /**
   * @param change creates the function that rewrites a command, or returns null after answering it
   */
  static Behavior<Store.Command> before(
      Parts parts,
      Function<ActorContext<Store.Command>, Function<Store.Command, Store.Command>> change) {
    return Behaviors.setup(
        context -> {
          var node = parts.node();
          var hidden = new UnannouncedContext<>(node, Store.KEY, store -> {});
          var behind = Actors.spawnWatched(context, parts.on(hidden).store(), "behind");
          node.discovery().announce(Store.KEY, context.getSelf());
          var changed = change.apply(context);
          return Behaviors.receiveMessage(
              command -> {
                var what = changed.apply(command);
                if (what != null) {
                  behind.tell(what);
                }
                return Behaviors.same();
              });
        });
  }
}
