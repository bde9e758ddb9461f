package dev.troupe.scenarios.store;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.node.StoreRole.Parts;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.scenarios.stage.Children;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.Siblings.Version;
import java.util.Comparator;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * A last-write-wins proxy for the real store: it adds the node's wall-clock time to each value, and
 * returns only the latest sibling.
 */
record LastWriteWins(NodeContext node, ActorContext<Store.Command> context) {

  private static final Comparator<Version<Content>> BY_TIME =
      Comparator.comparing(version -> version.value().value().map(Bytes::text).orElse(""));

  static Behavior<Store.Command> create(Parts parts) {
    return StoreProxies.before(parts, context -> new LastWriteWins(parts.node(), context)::changed);
  }

  private Store.Command changed(Store.Command command) {
    return switch (command) {
      case Store.Put(var key, var value, var seen, var level, var replyTo) ->
          new Store.Put(key, stamped(value), seen, level, replyTo);
      case Store.Get(var key, var level, var replyTo) ->
          new Store.Get(
              key, level, Children.onReply(context, (GetReply it) -> replyTo.tell(latest(it))));
      default -> command;
    };
  }

  /** Thirteen digits of milliseconds, until the year 2286. */
  private Bytes stamped(Bytes value) {
    return Bytes.of("%013d %s".formatted(node.wall().now().toEpochMilli(), value.text()));
  }

  private static GetReply latest(GetReply reply) {
    return reply instanceof Found(var key, var siblings, var replicas)
        ? new Found(key, latest(siblings), replicas)
        : reply;
  }

  private static Siblings<Content> latest(Siblings<Content> all) {
    return all.versions().stream()
        .max(BY_TIME)
        .map(version -> new Siblings<>(all.context(), List.of(plain(version))))
        .orElse(all);
  }

  private static Version<Content> plain(Version<Content> version) {
    var value = version.value().value().map(bytes -> bytes.text().substring(14));
    return new Version<>(
        version.dot(), value.map(Bytes::of).map(Content::of).orElse(Content.TOMBSTONE));
  }
}
