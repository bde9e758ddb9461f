package dev.troupe.core.extension;

import dev.troupe.core.actor.PerSystem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** The job queues that a node has used, for the report of a cluster check. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class OpenedQueues {

  private static final PerSystem<Map<String, Boolean>> HAS_WORKER =
      new PerSystem<>(system -> new ConcurrentSkipListMap<>());

  /** Beyond this many, the names come from data, and would fill the heap. */
  private static final int MAX_QUEUES = 2_000;

  private OpenedQueues() {}

  /** Notes that the node has opened a queue, or has started a worker for it. */
  public static void note(ActorSystem<?> system, String queue, boolean hasWorker) {
    var queues = HAS_WORKER.in(system);
    if (queues.size() < MAX_QUEUES || queues.containsKey(queue)) {
      queues.merge(queue, hasWorker, Boolean::logicalOr);
    }
  }

  /** Returns the queues that one of the nodes has opened, and none has started a worker for. */
  public static List<String> withoutWorker(List<? extends ActorSystem<?>> nodes) {
    var all = new TreeMap<String, Boolean>();
    for (ActorSystem<?> node : nodes) {
      HAS_WORKER.in(node).forEach((queue, has) -> all.merge(queue, has, Boolean::logicalOr));
    }
    all.values().removeIf(hasWorker -> hasWorker);
    return List.copyOf(all.keySet());
  }
}
