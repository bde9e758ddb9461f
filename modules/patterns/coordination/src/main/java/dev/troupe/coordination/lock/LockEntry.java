package dev.troupe.coordination.lock;

import dev.troupe.coordination.ReplyBudget;
import dev.troupe.coordination.lock.Lock.Holder;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * One lock that is in use.
 *
 * @param places the number of permits
 * @param holders by lease
 * @param queue by ticket, so in order of arrival
 * @param emptyUntil for each permit in its lock delay, the log time at which that ends
 */
@API(status = API.Status.INTERNAL)
public record LockEntry(
    int places,
    PSortedMap<Long, Place> holders,
    PSortedMap<Long, Waiter> queue,
    List<Long> emptyUntil) {

  /**
   * A permit that is held.
   *
   * @param ticket the holder's ticket, or 0 if it did not wait
   * @param times the number of acquisitions that have not been released
   */
  public record Place(long token, long ticket, int times, String note, long delay) {
    Place times(int other) {
      return new Place(token, ticket, other, note, delay);
    }
  }

  public record Waiter(long lease, String note, long delay) {}

  static LockEntry free(int places) {
    return new LockEntry(places, TreePMap.empty(), TreePMap.empty(), List.of());
  }

  boolean hasFreePermit() {
    return holders.size() + emptyUntil.size() < places;
  }

  int size() {
    return holders.size() + queue.size() + emptyUntil.size();
  }

  List<Holder> view(ReplyBudget budget) {
    return holders.entrySet().stream()
        .takeWhile(holder -> budget.add(holder.getValue().note()))
        .map(one -> new Holder(one.getKey(), one.getValue().note(), one.getValue().token()))
        .toList();
  }

  LockEntry withHolder(long lease, Place place) {
    return new LockEntry(places, holders.plus(lease, place), queue, emptyUntil);
  }

  LockEntry withWaiter(long ticket, Waiter waiter) {
    return new LockEntry(places, holders, queue.plus(ticket, waiter), emptyUntil);
  }

  /** Gives a permit to the first waiter. */
  LockEntry withFirstWaiterServed(long token) {
    long ticket = queue.firstKey();
    Waiter first = queue.get(ticket);
    var place = new Place(token, ticket, 1, first.note(), first.delay());
    return new LockEntry(
        places, holders.plus(first.lease(), place), queue.minus(ticket), emptyUntil);
  }

  LockEntry without(long lease, long ticket) {
    return new LockEntry(places, holders.minus(lease), queue.minus(ticket), emptyUntil);
  }

  LockEntry withDelayUntil(long time) {
    var more = new ArrayList<>(emptyUntil);
    more.add(time);
    return new LockEntry(places, holders, queue, more);
  }

  LockEntry withoutExpiredDelays(long time) {
    return new LockEntry(
        places, holders, queue, emptyUntil.stream().filter(until -> until > time).toList());
  }
}
