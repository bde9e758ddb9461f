package dev.troupe.coordination.lock;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.Attached;
import dev.troupe.coordination.ReplyBudget;
import dev.troupe.coordination.Sizes;
import dev.troupe.coordination.Steps;
import dev.troupe.coordination.Timetable;
import dev.troupe.coordination.lease.Leases;
import dev.troupe.coordination.lock.Lock.Acquire;
import dev.troupe.coordination.lock.Lock.Acquired;
import dev.troupe.coordination.lock.Lock.AwaitTurn;
import dev.troupe.coordination.lock.Lock.Browse;
import dev.troupe.coordination.lock.Lock.Busy;
import dev.troupe.coordination.lock.Lock.Command;
import dev.troupe.coordination.lock.Lock.Gone;
import dev.troupe.coordination.lock.Lock.Holder;
import dev.troupe.coordination.lock.Lock.Look;
import dev.troupe.coordination.lock.Lock.Observe;
import dev.troupe.coordination.lock.Lock.Page;
import dev.troupe.coordination.lock.Lock.Queued;
import dev.troupe.coordination.lock.Lock.Release;
import dev.troupe.coordination.lock.Lock.Released;
import dev.troupe.coordination.lock.Lock.View;
import dev.troupe.coordination.lock.LockEntry.Place;
import dev.troupe.coordination.lock.LockEntry.Waiter;
import dev.troupe.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * All locks that are in use.
 *
 * @param leases for each lease, the locks that it holds or waits for, with its token or ticket
 * @param delayed the ends of lock delays, by the lock's name
 * @param last the highest token or ticket so far. It also grows when a lease leaves a lock, so it
 *     versions views
 * @param bytes the estimated heap use, which counts towards {@code max-bytes}
 */
@API(status = API.Status.INTERNAL)
public record Locks(
    PSortedMap<String, LockEntry> entries,
    Attached leases,
    Timetable delayed,
    long last,
    long bytes) {

  private static final int MAX_ACQUISITIONS = 1_000;
  private static final long MAX_DELAY = 24L * 3600 * 1000;

  public static final Locks NONE =
      new Locks(TreePMap.empty(), Attached.NONE, Timetable.EMPTY, 0, 0);

  /** The heap that a holder, a waiter or a delayed permit uses, apart from its characters. */
  private static final int CLAIM_BYTES = 400;

  /** Returns this state with {@link #bytes} computed from its content, for older snapshots. */
  public Locks recounted() {
    long total = 0;
    for (var lock : entries.entrySet()) {
      String name = lock.getKey();
      LockEntry entry = lock.getValue();
      total += entry.holders().values().stream().mapToLong(it -> bytes(name, it.note())).sum();
      total += entry.queue().values().stream().mapToLong(it -> bytes(name, it.note())).sum();
      total += entry.emptyUntil().size() * bytes(name, "");
    }
    return new Locks(entries, leases, delayed, last, total);
  }

  private static long bytes(String name, String note) {
    return CLAIM_BYTES + Sizes.of(name, note);
  }

  /** Returns the number of entries that count towards {@code max-entries}. */
  public int size() {
    return entries.size() + leases.to().size();
  }

  public Step<Locks> apply(Command<?> command) {
    return switch (command) {
      case Acquire acquire -> acquire(acquire, true);
      case Release(String name, long lease) -> release(name, lease);
    };
  }

  /**
   * Acquires a lock without counting a second acquisition by the lease that holds it. Applies
   * {@code Requests.Hold}, which the HTTP API sends for a request that is not reentrant.
   */
  public Step<Locks> hold(Acquire wanted) {
    return acquire(wanted, false);
  }

  private Step<Locks> acquire(Acquire wanted, boolean reentrant) {
    String name = wanted.name();
    LockEntry entry = entries.getOrDefault(name, LockEntry.free(wanted.places()));
    Place held = entry.holders().get(wanted.lease());
    if (wanted.places() < 1 || wanted.delay() < 0 || wanted.delay() > MAX_DELAY) {
      return Step.refused(
          this,
          "invalid lock with %d permits and a delay of %d ms: use at least 1 permit and a delay of 0 ms to one day"
              .formatted(wanted.places(), wanted.delay()));
    } else if (entry.places() != wanted.places()) {
      return Step.refused(
          this,
          "lock %s has %d permits, not %d: the number can change only while the lock is unused"
              .formatted(Texts.cut(name, 100), entry.places(), wanted.places()));
    } else if (held != null && !reentrant) {
      return Step.of(this, new Acquired(held.token()));
    } else if (held != null && held.times() == MAX_ACQUISITIONS) {
      return Step.refused(
          this,
          "lock %s has been acquired %d times, which is the maximum: release it"
              .formatted(Texts.cut(name, 100), MAX_ACQUISITIONS));
    } else if (held != null) {
      var again = entry.withHolder(wanted.lease(), held.times(held.times() + 1));
      return Step.of(with(name, again), new Acquired(held.token()));
    } else if (leases.number(wanted.lease(), name) > 0) {
      // The lease is already in the queue, so a retry keeps its ticket and its position.
      long ticket = leases.number(wanted.lease(), name);
      return Step.of(this, new Queued(ticket, entry.queue().headMap(ticket).size()));
    } else if (entry.hasFreePermit()) {
      var place = new Place(last + 1, 0, 1, wanted.note(), wanted.delay());
      return Step.of(
              withClaim(wanted, entry.withHolder(wanted.lease(), place)), new Acquired(last + 1))
          .touching(Lock.holdersTopic(name));
    } else if (wanted.queue()) {
      var waiter = new Waiter(wanted.lease(), wanted.note(), wanted.delay());
      return Step.of(
          withClaim(wanted, entry.withWaiter(last + 1, waiter)),
          new Queued(last + 1, entry.queue().size()));
    }
    return Step.of(this, new Busy(entry.view(new ReplyBudget())));
  }

  /** Records a new holder or waiter, which the entry already has. */
  private Locks withClaim(Acquire wanted, LockEntry entry) {
    String name = wanted.name();
    return withNextNumber(wanted.lease(), name)
        .plusBytes(bytes(name, wanted.note()))
        .with(name, entry);
  }

  private Step<Locks> release(String name, long lease) {
    LockEntry entry = entries.get(name);
    Place held = entry == null ? null : entry.holders().get(lease);
    if (held != null && held.times() > 1) {
      var less = entry.withHolder(lease, held.times(held.times() - 1));
      return Step.of(with(name, less), new Released(held.times() - 1));
    }
    var step = leases.number(lease, name) == 0 ? Step.of(this, null) : leave(name, lease, 0);
    return Step.of(step.state(), new Released(0)).touching(step.touched());
  }

  /**
   * Removes the lease's ticket from the queue, or reports that it has been served. Applies {@code
   * Requests.Withdraw}, which the HTTP API sends when it stops waiting.
   */
  public Step<Locks> withdraw(String name, long lease, long ticket) {
    LockEntry entry = entries.getOrDefault(name, LockEntry.free(1));
    Place held = entry.holders().get(lease);
    if (held != null) {
      return Step.of(this, held.ticket() == ticket ? new Acquired(held.token()) : new Gone());
    }
    boolean waits = entry.queue().containsKey(ticket) && leases.number(lease, name) == ticket;
    return waits ? leave(name, lease, 0).replying(new Gone()) : Step.of(this, new Gone());
  }

  /**
   * Removes a lease from a lock's holders or its queue.
   *
   * @param ended the time at which the lease ended, which starts the lock delay; 0 for a release
   */
  private Step<Locks> leave(String name, long lease, long ended) {
    LockEntry entry = entries.get(name);
    Place held = entry.holders().get(lease);
    long ticket = leases.number(lease, name);
    LockEntry left = entry.without(lease, ticket);
    String note = held != null ? held.note() : entry.queue().get(ticket).note();
    // Leaving takes a number too, so that views with different holders differ in asOf.
    var now =
        new Locks(entries, leases.minus(lease, name), delayed, last + 1, bytes - bytes(name, note));
    if (held != null && ended > 0 && held.delay() > 0) {
      long until = Timetable.rounded(ended + held.delay());
      left = left.withDelayUntil(until);
      now = now.withDelays(delayed.plus(until, name)).plusBytes(bytes(name, ""));
    }
    var step = now.serveWaiters(name, left);
    return held != null
        ? step
        : step.touching(Lock.holdersTopic(name), Lock.turnTopic(name, ticket));
  }

  /** Gives the free permits to the first waiters. */
  private Step<Locks> serveWaiters(String name, LockEntry entry) {
    var touched = new ArrayList<String>();
    touched.add(Lock.holdersTopic(name));
    Locks now = this;
    LockEntry left = entry;
    while (left.hasFreePermit() && !left.queue().isEmpty()) {
      long ticket = left.queue().firstKey();
      touched.add(Lock.turnTopic(name, ticket));
      now = now.withNextNumber(left.queue().get(ticket).lease(), name);
      left = left.withFirstWaiterServed(now.last);
    }
    return Step.of(now.with(name, left), null).touching(touched);
  }

  private Locks with(String name, LockEntry entry) {
    return new Locks(
        entry.size() == 0 ? entries.minus(name) : entries.plus(name, entry),
        leases,
        delayed,
        last,
        bytes);
  }

  private Locks plusBytes(long more) {
    return new Locks(entries, leases, delayed, last, bytes + more);
  }

  private Locks withDelays(Timetable other) {
    return new Locks(entries, leases, other, last, bytes);
  }

  /** Assigns the next number to the lease, as its ticket or token. */
  private Locks withNextNumber(long lease, String name) {
    return new Locks(entries, leases.plus(lease, name, last + 1), delayed, last + 1, bytes);
  }

  // Queries

  public Optional<?> answer(Ask<?> question) {
    return switch (question) {
      case Look(String name) -> Optional.of(view(name));
      case Observe(String name, View seen) -> {
        View now = view(name);
        boolean other = !now.holders().equals(seen.holders());
        // A lagging member must not reply with an older view than the caller has.
        yield other && now.asOf() >= seen.asOf() ? Optional.of(now) : Optional.empty();
      }
      case AwaitTurn(String name, long ticket) -> turn(name, ticket);
      default -> throw new IllegalArgumentException("not a lock query: " + question);
    };
  }

  private View view(String name) {
    return view(name, new ReplyBudget());
  }

  private View view(String name, ReplyBudget budget) {
    LockEntry entry = entries.getOrDefault(name, LockEntry.free(1));
    List<Holder> holders = entry.view(budget);
    return new View(holders, entry.queue().size(), last);
  }

  /**
   * Returns the holders and a page of the waiters. It is not part of {@link #answer}, because it
   * needs the leases for the time that each waiter has left.
   */
  public Page page(Browse browse, Leases living) {
    var budget = new ReplyBudget();
    View view = view(browse.name(), budget);
    var queue = new ArrayList<Lock.Waiter>();

    var rest =
        entries
            .getOrDefault(browse.name(), LockEntry.free(1))
            .queue()
            .tailMap(browse.after(), false);
    for (var one : rest.entrySet()) {
      Waiter it = one.getValue();
      if (queue.size() >= browse.most() || !budget.addToPage(it.note())) {
        break;
      }
      queue.add(new Lock.Waiter(one.getKey(), it.lease(), it.note(), living.left(it.lease())));
    }
    return new Page(view.holders(), view.waiting(), view.asOf(), queue);
  }

  /** A ticket above {@link #last} keeps waiting, because this member may be lagging. */
  private Optional<Lock.Reply> turn(String name, long ticket) {
    LockEntry entry = entries.getOrDefault(name, LockEntry.free(1));
    if (ticket > last || entry.queue().containsKey(ticket)) {
      return Optional.empty();
    }
    return Optional.of(
        entry.holders().values().stream()
            .filter(place -> ticket > 0 && place.ticket() == ticket) // 0: it never queued
            .findFirst()
            .<Lock.Reply>map(place -> new Acquired(place.token()))
            .orElseGet(Gone::new));
  }

  // Time

  /** Releases everything that is attached to a lease that has ended. */
  public Step<Locks> leaseEnded(long lease, long time) {
    var steps = new Steps();
    Locks left = this;
    for (String name : leases.names(lease)) {
      left = steps.take(left.leave(name, lease, time));
    }
    return steps.endingIn(left);
  }

  /** Ends the lock delays that are due. */
  public Step<Locks> pass(long time) {
    var steps = new Steps();
    Locks left = this;
    for (long due = delayed.next(); due <= time; due = left.delayed.next()) {
      for (String name : left.delayed.dueAt(due)) {
        LockEntry before = left.entries.get(name);
        LockEntry after = before.withoutExpiredDelays(due);
        var step =
            left.withDelays(left.delayed.minus(due, name))
                .plusBytes((after.size() - before.size()) * bytes(name, ""))
                .serveWaiters(name, after);
        left = steps.take(step);
      }
    }
    return steps.endingIn(left);
  }

  public long nextDue() {
    return delayed.next();
  }
}
