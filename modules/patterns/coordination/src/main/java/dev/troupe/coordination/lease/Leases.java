package dev.troupe.coordination.lease;

import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.ReplyBudget;
import dev.troupe.coordination.Sizes;
import dev.troupe.coordination.Timetable;
import dev.troupe.coordination.lease.Lease.Browse;
import dev.troupe.coordination.lease.Lease.Command;
import dev.troupe.coordination.lease.Lease.Details;
import dev.troupe.coordination.lease.Lease.Grant;
import dev.troupe.coordination.lease.Lease.Granted;
import dev.troupe.coordination.lease.Lease.Page;
import dev.troupe.coordination.lease.Lease.Renew;
import dev.troupe.coordination.lease.Lease.Renewed;
import dev.troupe.coordination.lease.Lease.Revoke;
import dev.troupe.coordination.lease.Lease.Revoked;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * All leases that have not ended.
 *
 * @param last the latest id that was granted
 * @param now the latest log time
 * @param bytes the estimated heap use
 */
@API(status = API.Status.INTERNAL)
public record Leases(PSortedMap<Long, Held> held, Timetable ends, long last, long now, long bytes) {

  /**
   * One lease.
   *
   * @param until its expiry in log time
   */
  public record Held(String owner, long millis, long until) {}

  /** A shorter lease would expire while it is being renewed. */
  private static final long MIN_TTL = 100;

  private static final long MAX_TTL = 365L * 24 * 3600 * 1000;

  public static final Leases NONE = new Leases(TreePMap.empty(), Timetable.EMPTY, 0, 0, 0);

  /** The heap that a lease uses, apart from the characters of its owner. */
  private static final int LEASE_BYTES = 300;

  /** Returns this state with {@link #bytes} computed from its content, for older snapshots. */
  public Leases recounted() {
    return new Leases(
        held, ends, last, now, held.values().stream().mapToLong(it -> bytes(it.owner())).sum());
  }

  private static long bytes(String owner) {
    return LEASE_BYTES + Sizes.of(owner);
  }

  public boolean has(long lease) {
    return held.containsKey(lease);
  }

  public Step<Leases> apply(Command<?> command, long time) {
    return switch (command) {
      case Grant(String owner, long millis) when millis < MIN_TTL || millis > MAX_TTL ->
          Step.refused(
              this, "invalid lease TTL of %d ms: use %d ms to one year".formatted(millis, MIN_TTL));
      case Grant(String owner, long millis) -> {
        long lease = last + 1;
        var granted = new Leases(held, ends, lease, time, bytes).with(lease, owner, millis);
        yield Step.of(granted, new Granted(lease));
      }
      case Renew(List<Long> leases) -> renew(leases, time);
      case Revoke(long lease) -> Step.of(without(lease), new Revoked(has(lease)));
    };
  }

  private Leases with(long lease, String owner, long millis) {
    long until = Timetable.rounded(now + millis);
    return new Leases(
        held.plus(lease, new Held(owner, millis, until)),
        ends.plus(until, Long.toString(lease)),
        last,
        now,
        bytes + bytes(owner));
  }

  private Leases without(long lease) {
    return has(lease)
        ? new Leases(
            held.minus(lease),
            ends.minus(held.get(lease).until(), Long.toString(lease)),
            last,
            now,
            bytes - bytes(held.get(lease).owner()))
        : this;
  }

  private Step<Leases> renew(List<Long> leases, long time) {
    var ended = new ArrayList<Long>();
    var renewed = new Leases(held, ends, last, time, bytes);
    for (long lease : leases) {
      Held one = held.get(lease);
      if (one == null) {
        ended.add(lease);
      } else if (one.until() != Timetable.rounded(time + one.millis())) {
        renewed = renewed.without(lease).with(lease, one.owner(), one.millis());
      }
    }
    return Step.of(renewed, new Renewed(ended));
  }

  public Optional<?> answer(Browse browse) {
    var page = new ArrayList<Details>();
    var budget = new ReplyBudget();
    for (var one : held.tailMap(browse.after(), false).entrySet()) {
      if (page.size() >= browse.most() || !budget.add(one.getValue().owner())) {
        break;
      }
      Held it = one.getValue();
      page.add(new Details(one.getKey(), it.owner(), it.millis(), left(one.getKey())));
    }
    return Optional.of(new Page(page, held.size()));
  }

  /** Returns the milliseconds until a lease expires, or 0 if it has ended. */
  public long left(long lease) {
    return has(lease) ? held.get(lease).until() - now : 0;
  }

  /** Returns the leases that have expired by this time and have not been removed yet. */
  public List<Long> over(long time) {
    return ends.dueAt(time).stream().map(Long::valueOf).toList();
  }

  public Step<Leases> pass(long time) {
    Leases left = new Leases(held, ends, last, time, bytes);
    for (long lease : over(time)) {
      left = left.without(lease);
    }
    return Step.of(left, null);
  }

  public long nextDue() {
    return ends.next();
  }
}
