package dev.troupe.coordination;

import dev.troupe.coordination.Requests.ListLocks;
import dev.troupe.coordination.Requests.ListQueues;
import dev.troupe.coordination.Requests.LockPage;
import dev.troupe.coordination.Requests.LockSummary;
import dev.troupe.coordination.Requests.QueuePage;
import dev.troupe.coordination.Requests.QueueSummary;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.JobStore;
import dev.troupe.coordination.lock.Locks;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Answers an operator's queries for all queues and all locks. */
final class Listings {

  private Listings() {}

  static QueuePage queues(JobStore jobs, ListQueues query) {
    long enough = Math.max(0, query.limit()) + 1L;
    var inHeap = jobs.heap().usages().orElseThrow().byQueue().tailMap(query.after(), false);
    var inRows = jobs.stored().queues().tailMap(query.after(), false);
    var rest = new TreeMap<String, Claims.Usage>();
    for (var names : List.of(inHeap.keySet(), inRows.keySet())) {
      names.stream()
          .filter(it -> jobs.usage(it).jobs() > 0)
          .limit(enough)
          .forEach(it -> rest.put(it, jobs.usage(it)));
    }
    var page =
        page(
            rest,
            query.limit(),
            (name, it) -> new QueueSummary(name, it.jobs(), it.bytes(), it.deadLetters()));
    return new QueuePage(page, page.size() < rest.size());
  }

  static LockPage locks(Locks locks, ListLocks query) {
    var rest = locks.entries().tailMap(query.after(), false);
    var page =
        page(
            rest,
            query.limit(),
            (name, it) -> new LockSummary(name, it.holders().size(), it.queue().size()));
    return new LockPage(page, page.size() < rest.size());
  }

  private static <V, R> List<R> page(
      Map<String, V> rest, int limit, BiFunction<String, V, R> summary) {
    var budget = new ReplyBudget();
    return rest.entrySet().stream()
        .limit(Math.max(0, limit))
        .takeWhile(it -> budget.addToPage(it.getKey()))
        .map(it -> summary.apply(it.getKey(), it.getValue()))
        .toList();
  }
}
