package dev.troupe.transactions.passivation;

import dev.troupe.core.Wire;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.RowChanges;
import dev.troupe.journal.rows.WithRows;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import dev.troupe.transactions.passivation.Passivation.Item;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;

/**
 * Moves an actor's items between its heap and its rows, and empties its pages. One such job runs at
 * a time.
 */
final class RowItems<S> {
  /**
   * With the events before it in a group commit, and one item of the maximum size instead, a write
   * stays below {@link RowChanges#MAX_BYTES}.
   */
  private static final int BATCH_BYTES = 48 << 10;

  private static final int FINISHED_PER_WRITE = 512;
  private static final int DUE_PER_WRITE = 32;
  private static final long MAX_SLEEP_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * Finished items and the actor's age are stored at least this often, while any has yet to expire.
   */
  private static final long MAX_TICK_MILLIS = Duration.ofMinutes(10).toMillis();

  private record Write(ItemsMoved event, RowChanges changes) implements WithRows, Wire {}

  final RowReader<S> reader;
  private final OwnerActor<S> actor;
  private final ItemStore.Items<S> items;
  private final Passivation<S> pages;
  private final int maxIdle;

  /** They take turns, so that none starves. */
  private final Queue<Continuation<S>> jobs = new ArrayDeque<>();

  /** The running time at which the age would have been 0. */
  private final long origin;

  private long lastTick;

  /** No timer in the rows is earlier. */
  private long nextDue;

  private long wakesAt = Long.MAX_VALUE;
  private boolean isBusy;

  RowItems(
      RowReader<S> reader,
      OwnerActor<S> actor,
      ItemStore.Items<S> items,
      Passivation<S> pages,
      int maxIdle,
      long age) {
    this.lastTick = items.runningMillis();
    this.origin = lastTick - age;
    this.reader = reader;
    this.actor = actor;
    this.items = items;
    this.pages = pages;
    this.maxIdle = maxIdle;
  }

  void maintain(S state) {
    if (isBusy) {
      return;
    }
    RowState rows = items.rows(state);
    long now = items.now().toEpochMilli();
    boolean hasFinished =
        !rows.epochEnds().isEmpty() || items.finished(state).findAny().isPresent();
    long tick = hasFinished ? nextTick() : Long.MAX_VALUE;
    long due = nextDue(state);
    if (!rows.inUse() || tick <= now || items.hasManyFinished(state)) {
      // Chosen now, because the callers of a saga that finishes later may not have their reply yet.
      var keys = items.finished(state).limit(FINISHED_PER_WRITE).toList();
      jobs.add(later -> storeFinished(later, keys));
    }
    if (items.idle(state).size() > maxIdle) {
      jobs.add(this::storeIdle);
    }
    if (due <= now && items.acceptsDue(state)) {
      jobs.add(later -> activateDue());
    }
    if (items.pages(state).size() > 0) {
      jobs.add(this::emptyPage);
    }
    if (jobs.isEmpty()) {
      wakeAt(Math.min(tick, due), now);
    } else {
      isBusy = true;
      actor.later(jobs.remove());
    }
  }

  private long nextTick() {
    long sinceLast = items.runningMillis() - lastTick;
    return items.now().toEpochMilli()
        - sinceLast
        + Math.clamp(items.ttlMillis() / RowState.EPOCHS_PER_TTL, 1_000, MAX_TICK_MILLIS);
  }

  /** Includes the move of finished items to rows, from which their TTL counts. */
  long nextWork(S state) {
    return Math.min(
        nextDue(state), items.finished(state).findAny().isPresent() ? nextTick() : Long.MAX_VALUE);
  }

  private long nextDue(S state) {
    return items.rows(state).items() > 0 ? nextDue : Long.MAX_VALUE;
  }

  boolean isBusy() {
    return isBusy;
  }

  void forgetTimer() {
    wakesAt = Long.MAX_VALUE;
  }

  private void jobEnded(S state) {
    isBusy = !jobs.isEmpty();
    if (isBusy) {
      actor.later(jobs.remove());
    } else {
      maintain(state);
    }
  }

  private void wakeAt(long time, long now) {
    long at = Math.clamp(time, now + 1_000, now + MAX_SLEEP_MILLIS);
    if (time < Long.MAX_VALUE && at < wakesAt) {
      wakesAt = at;
      actor
          .timer()
          .accept(
              state -> {
                wakesAt = Long.MAX_VALUE;
                return actor.effects().none().thenRun(this::maintain);
              },
              Duration.ofMillis(at - now));
    }
  }

  private Effect<Wire, S> storeFinished(S state, List<String> keys) {
    var batch = new Batch(state);
    lastTick = items.runningMillis();
    for (String key : keys) {
      Optional<Item> item = items.encodeFinished(state, key);
      if (item.isPresent() && !batch.takesFinished(item.get())) {
        break;
      }
    }
    return batch.persist().thenRun(this::jobEnded);
  }

  /** Goes below the limit, so that not every further item needs a write. */
  private Effect<Wire, S> storeIdle(S state) {
    var batch = new Batch(state);
    var idle = items.idle(state);
    int excess = Math.clamp(idle.size() - (maxIdle - maxIdle / 4L), 0, 1_000);
    for (String key : idle.stream().limit(excess).toList()) {
      Item item = items.encodeIdle(state, key);
      if (!item.fits()) {
        idle.remove(key); // It stays in the heap.
      } else if (batch.takesIdle(item)) {
        batch.out.add(key);
        items.passivating(state, key);
      } else {
        break;
      }
    }
    return batch.persist().thenRun(this::jobEnded);
  }

  private Effect<Wire, S> emptyPage(S state) {
    Pages.Page page = items.pages(state).nextDue().orElseThrow();
    return pages.read(
        state,
        List.of(page),
        this::emptyPage,
        content -> {
          var batch = new Batch(state);
          var all = content.map(items::fromPage).toList();
          var moved = all.stream().takeWhile(batch::takesIdle).map(Item::key).toList();
          var emptied = Optional.of(page).filter(any -> moved.size() == all.size());
          return batch
              .persist(
                  new Pages.Rewritten(
                      emptied, List.of(), List.of(), emptied.isPresent() ? List.of() : moved))
              .thenRun(() -> emptied.ifPresent(pages::delete))
              .thenRun(this::jobEnded);
        });
  }

  private Effect<Wire, S> activateDue() {
    return reader.scan(
        ItemRows.TIMER,
        ItemRows.timersAt(nextDue),
        DUE_PER_WRITE,
        (state, timers) -> {
          long now = items.now().toEpochMilli();
          nextDue = timers.isEmpty() ? Long.MAX_VALUE : ItemRows.dueOf(timers.getFirst());
          return activateDue(
              state,
              timers.stream()
                  .filter(it -> ItemRows.dueOf(it) <= now)
                  .map(ItemRows::idleKeyOf)
                  .toList());
        });
  }

  private Effect<Wire, S> activateDue(S state, List<String> keys) {
    return reader.get(
        keys,
        later -> activateDue(later, keys),
        rows ->
            (rows.isEmpty() ? actor.effects().none() : activate(state, rows))
                .thenRun(this::jobEnded));
  }

  /** Brings the first item back into the heap, and as many others as fit into the write. */
  EffectBuilder<Wire, S> activate(S state, List<Row> rows) {
    var batch = new Batch(state);
    for (Row row : rows) {
      if (!batch.takesBack(row)) {
        break;
      }
    }
    return batch
        .persist()
        .thenRun(later -> batch.in.forEach(it -> items.activated(later, it.key())));
  }

  /** One event, with its changes of rows. */
  private final class Batch {
    private final long now = items.now().toEpochMilli();
    private final List<Row> puts = new ArrayList<>();
    private final List<String> deletes = new ArrayList<>();
    private final List<String> out = new ArrayList<>();
    private final List<Item> in = new ArrayList<>();
    private RowState rows;
    private int added;
    private int bytes;

    Batch(S state) {
      this.rows = items.rows(state).agedTo(items.runningMillis() - origin, items.ttlMillis());
    }

    /** The key is in the row, in its timer and in the event. */
    private boolean hasSpaceFor(Item item) {
      boolean isFirst = bytes == 0;
      bytes += item.value().length + 9 * item.key().length() + 160;
      return isFirst || bytes <= BATCH_BYTES;
    }

    boolean takesIdle(Item item) {
      if (!hasSpaceFor(item)) {
        return false;
      }
      puts.addAll(ItemRows.idle(item));
      added++;
      nextDue = Math.min(nextDue, item.due());
      return true;
    }

    boolean takesFinished(Item item) {
      if (!hasSpaceFor(item)) {
        return false;
      }
      rows = rows.withOpenEpoch(items.ttlMillis());
      puts.add(ItemRows.finished(item, rows.currentEpoch()));
      out.add(item.key());
      return true;
    }

    boolean takesBack(Row row) {
      Item item = ItemRows.item(row);
      if (!hasSpaceFor(item)) {
        return false;
      }
      if (row.key().startsWith(ItemRows.IDLE)) {
        ItemRows.idle(item).forEach(it -> deletes.add(it.key()));
        added--;
      } else {
        deletes.add(row.key());
      }
      in.add(item);
      return true;
    }

    EffectBuilder<Wire, S> persist(Wire... more) {
      RowState next = rows.changed(added);
      var changes = new RowChanges(next.version(), puts, deletes, next.expiredEpoch());
      var events = new ArrayList<>(List.of(more));
      events.add(new Write(new ItemsMoved(next, out, in, now), changes));
      reader.add(changes);
      return actor.effects().persist(events).thenRun(() -> reader.persisted(next.version()));
    }
  }
}
