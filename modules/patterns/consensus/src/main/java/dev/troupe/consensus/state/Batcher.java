package dev.troupe.consensus.state;

import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.core.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Merges the waiting changes of a {@link StateClient} into a {@link Batch}. */
final class Batcher {

  /** A change waits at most this long for others. */
  static final Duration MAX_DELAY = Duration.ofMillis(10);

  /** Ends a batch, so that its changes are sent again alone. */
  static final Outcome<Object> NONE_APPLIED = new Answered<>(new Batch.Replies(List.of()));

  static final int MAX_CHANGES = 128;

  /** Limits what a renewal waits behind, and how many outcomes a lost leader leaves unknown. */
  private static final int MAX_IN_FLIGHT = 3 * MAX_CHANGES;

  private static final int MAX_BYTES = 32 << 10;

  /** A batch times out with its first change, so the others may lose this much of their time. */
  private static final long MAX_DEADLINE_NANOS = Duration.ofMillis(200).toNanos();

  /** After a rejection, as by a group of an earlier release. */
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final Host<?> host;
  private final StateForm<?> form;
  private final Consumer<Pending> again;
  private long pausedUntil = Long.MIN_VALUE;
  private int inFlight;

  /**
   * @param again sends a change that its batch has not applied
   */
  Batcher(Host<?> host, Consumer<Pending> again) {
    this.host = host;
    this.form = host.group().form();
    this.again = again;
  }

  /**
   * Returns whether another batch should wait. Sent alone meanwhile, each change would cost a log
   * entry.
   */
  boolean isFull() {
    return inFlight + MAX_CHANGES > MAX_IN_FLIGHT;
  }

  /** Returns whether this change may become part of a batch. */
  boolean accepts(Pending pending) {
    return form instanceof Batch.Form batching
        && batching.batches((Ask.Change<?>) pending.call.ask())
        && !pending.wasBatched
        && !pending.wasDeferred
        && !pending.isWithdrawn.getAsBoolean()
        && host.node().monotonic().nanos() >= pausedUntil;
  }

  /**
   * Returns this change, or a batch that begins with it.
   *
   * @param next removes the next waiting change, if that meets a condition
   */
  Pending merge(Pending first, Function<Predicate<Pending>, Optional<Pending>> next) {
    if (!accepts(first)) {
      return first;
    }
    var members = new ArrayList<>(List.of(first));
    int space = MAX_BYTES - first.bytes.length();
    while (members.size() < MAX_CHANGES) {
      int maxBytes = space;
      Optional<Pending> more = next.apply(it -> it.bytes.length() <= maxBytes && joins(it, first));
      if (more.isEmpty()) {
        break;
      }
      members.add(more.get());
      space -= more.get().bytes.length();
    }
    return members.size() == 1 ? first : batchOf(members);
  }

  private boolean joins(Pending later, Pending first) {
    long difference = later.until - first.until;
    return accepts(later) && difference >= 0 && difference <= MAX_DEADLINE_NANOS;
  }

  private Pending batchOf(List<Pending> members) {
    members.forEach(it -> it.wasBatched = true);
    inFlight += members.size();
    var batch = new Batch.Changes(members.stream().map(it -> it.bytes).toList());
    var timeout = Duration.ofNanos(members.getFirst().left());
    return new Pending(
        host,
        new StateClient.Call<>(batch, timeout, outcome -> finish(members, outcome)),
        new Bytes(form.bytes(batch)),
        () -> members.stream().anyMatch(it -> it.isWithdrawn.getAsBoolean()));
  }

  private void finish(List<Pending> members, Outcome<Batch.Replies> outcome) {
    inFlight -= members.size();
    switch (outcome) {
      case Answered<Batch.Replies>(Batch.Replies(var replies)) -> {
        for (int i = 0; i < replies.size(); i++) {
          members.get(i).finish(Pending.outcomeOf(form, replies.get(i)));
        }
        members.subList(replies.size(), members.size()).forEach(again);
      }
      case Refused<Batch.Replies> refused -> {
        pausedUntil = host.node().monotonic().nanos() + PAUSE.toNanos();
        members.forEach(again);
      }
      default -> members.forEach(it -> it.finish(outcome));
    }
  }
}
