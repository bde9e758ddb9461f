package dev.troupe.management.endpoints;

import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Store;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Lists the store's keys from one replica of each partition, so it may miss recent writes. */
record StoreKeys(ActorClient actors) {

  /** A page may be empty and still have a {@code next}, if it covers only deleted keys. */
  record KeyPage(List<String> keys, Optional<String> next) {}

  CompletionStage<Response> list(RequestParams params) {
    String after = params.query("after").orElse("");
    int limit = (int) params.number("limit", 1, 1_000, 100);
    CompletionStage<Directory> directory =
        actors.query(Store.KEY, actors.node().id(), "the store", Store.GetDirectory::new);
    return directory
        .thenCompose(it -> pages(it, after))
        .thenApply(pages -> Response.ok(merged(pages, limit)));
  }

  private CompletionStage<List<Page>> pages(Directory directory, String after) {
    return directory.isKnown()
        ? ActorClient.all(
            directory.table().entrySet().stream()
                .map(it -> page(it.getKey(), it.getValue(), after))
                .toList())
        : unavailable("this node does not know the ring yet");
  }

  /** Tries the replicas in turn, this node's first. */
  private CompletionStage<Page> page(int partition, Homes replicas, String after) {
    String none = "no replica of partition %d can be read".formatted(partition);
    Comparator<NodeId> localFirst = Comparator.comparing(it -> !it.equals(actors.node().id()));
    CompletionStage<Page> page = unavailable(none);
    for (NodeId node : replicas.now().stream().sorted(localFirst).toList()) {
      page = page.exceptionallyCompose(failure -> read(node, partition, replicas.epoch(), after));
    }
    return page.exceptionallyCompose(failure -> unavailable(none));
  }

  /** A replica that is still copying would return an incomplete page, but it rejects a fetch. */
  private CompletionStage<Page> read(NodeId node, int partition, long epoch, String after) {
    return actors
        .isDiscovered(Replica.KEY, node)
        .thenCompose(
            any ->
                ask(
                    node,
                    Replica.Fetched.class,
                    to -> new Replica.Fetch(0, partition, "", to, false, epoch)))
        .thenCompose(
            any ->
                ask(node, Page.class, to -> new Replica.FetchPage(0, partition, after, to, epoch)));
  }

  /** Fails if the reply is not of the expected type. */
  private <R> CompletionStage<R> ask(
      NodeId node, Class<R> expected, Function<ActorRef<Replica.Reply>, Replica.Command> request) {
    return actors.query(Replica.KEY, node, "the replica", request).thenApply(expected::cast);
  }

  /** The keys are complete only up to the earliest end of a page that is not the last. */
  private static KeyPage merged(List<Page> pages, int limit) {
    Optional<String> end =
        pages.stream()
            .filter(it -> !it.last())
            .map(it -> it.keys().getLast().key())
            .min(Comparator.naturalOrder());
    List<String> keys =
        pages.stream()
            .flatMap(it -> it.keys().stream())
            .filter(
                it -> it.state().values().stream().anyMatch(version -> version.value().isPresent()))
            .map(Replica.Stored::key)
            .filter(key -> key.compareTo(end.orElse(key)) <= 0)
            .sorted()
            .toList();
    return keys.size() > limit
        ? new KeyPage(keys.subList(0, limit), Optional.of(keys.get(limit - 1)))
        : new KeyPage(keys, end);
  }

  private static <T> CompletionStage<T> unavailable(String reason) {
    return failedStage(new RequestFailed(503, reason + ": try again"));
  }
}
