package dev.troupe.transactions.saga;

import dev.troupe.transactions.saga.Saga.ListSagas;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.Summary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A short-lived actor that asks every shard for a page and merges the replies. */
final class ListAggregator {

  /** A shard does not reply while it recovers. The client then gets no reply, and asks again. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Page TIMED_OUT = new Page(List.of(), false, new TreeMap<>());

  private ListAggregator() {}

  static Behavior<Page> create(int shards, ObjIntConsumer<ListSagas> send, ListSagas query) {
    return Behaviors.setup(
        context -> {
          var each = new ListSagas(query.status(), query.after(), query.limit(), context.getSelf());
          IntStream.range(0, shards).forEach(shard -> send.accept(each, shard));
          context.setReceiveTimeout(TIMEOUT, TIMED_OUT);
          List<Page> pages = new ArrayList<>();
          return Behaviors.receiveMessage(
              page -> {
                if (page == TIMED_OUT) {
                  return Behaviors.stopped();
                }
                pages.add(page);
                if (pages.size() < shards) {
                  return Behaviors.same();
                }
                query.replyTo().tell(merged(pages, query.limit()));
                return Behaviors.stopped();
              });
        });
  }

  static Page merged(List<Page> pages, int limit) {
    var counts = new TreeMap<SagaStatus, Long>();
    pages.forEach(page -> page.counts().forEach((status, n) -> counts.merge(status, n, Long::sum)));
    List<Summary> sagas =
        pages.stream()
            .flatMap(page -> page.sagas().stream())
            .sorted(Comparator.comparing(Summary::id, SagaTable.BY_ID))
            .toList();
    int pageSize = Math.clamp(limit, 0, Saga.MOST_PER_PAGE);
    boolean more = sagas.size() > pageSize || pages.stream().anyMatch(Page::more);
    return new Page(List.copyOf(sagas.subList(0, Math.min(pageSize, sagas.size()))), more, counts);
  }
}
