package dev.troupe.coordination.jobs;

import dev.troupe.coordination.jobs.Claims.Usage;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The size of each queue that has jobs. Immutable. */
@API(status = API.Status.INTERNAL)
public record Usages(PSortedMap<String, Usage> byQueue) {
  static final Usages NONE = new Usages(TreePMap.empty());

  Usage of(String queue) {
    return byQueue.getOrDefault(queue, new Usage(0, 0, 0));
  }

  /** Adds a job if the sign is 1, and removes it if that is -1. Null is no job. */
  Usages plus(int sign, Item item) {
    if (item == null) {
      return this;
    }
    Usage after = plus(of(item.queue()), sign, item);
    return new Usages(
        after.jobs() == 0 ? byQueue.minus(item.queue()) : byQueue.plus(item.queue(), after));
  }

  static Usage plus(Usage before, int sign, Item item) {
    return new Usage(
        before.jobs() + sign,
        before.bytes() + sign * Jobs.bytes(item),
        before.deadLetters() + (item.state() == Item.State.DEAD ? sign : 0));
  }
}
