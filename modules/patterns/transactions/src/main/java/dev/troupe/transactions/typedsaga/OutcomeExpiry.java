package dev.troupe.transactions.typedsaga;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.passivation.ItemStore;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.passivation.Passivation.Item;
import dev.troupe.transactions.passivation.RowState;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.StartTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Takes a partition's outcomes out of its heap. A parked saga can be resumed at any time, so its
 * outcomes are evicted only a whole window after its orchestrator has reported it finished. With
 * rows, the outcomes of any saga can be passivated, like the states. With pages, only those of a
 * saga that stays unfinished are. An action outside a saga counts as unfinished for its key's TTL.
 *
 * @param passivatesOutcomes false for the original partition, which must know when it has none
 */
record OutcomeExpiry(
    ActorContext<Object> context,
    TimerScheduler<Object> timers,
    SpreadParticipant participant,
    PendingChanges changes,
    Duration window,
    Duration keyTtl,
    boolean passivatesOutcomes)
    implements ItemStore.Items<PartitionState> {

  sealed interface Message {
    String saga();
  }

  private record Check(String saga) implements Message {}

  private record Checked(String saga, Phase phase) implements Message {}

  private enum Phase {
    UNFINISHED,
    FINISHED,
    /** It finished more than a window ago. */
    EXPIRED
  }

  private record Evict(String saga) implements Message {}

  private static final Duration PASSIVATED_CHECK_INTERVAL = Duration.ofDays(1);
  private static final Duration CLOCK_MARGIN = Duration.ofHours(12);
  private static final Duration ACTIVATED_CHECK_DELAY = Duration.ofSeconds(5);
  private static final long RENEWAL_MILLIS = 1_000;
  private static final int MAX_RESIDENT_FOR_CHECKS = 50_000;

  /** Notes a request, after which the saga has outcomes in the heap. */
  void used(PartitionState state, String saga) {
    checkAfter(saga, window);
    if (passivatesOutcomes && state.rows.takesFinished()) {
      state.idle.addLast(PartitionState.OUTCOMES + saga);
    }
  }

  /** Returns whether these are the outcomes of an action outside a saga, whose key has expired. */
  boolean hasExpired(PartitionState state, String saga) {
    return keyExpiry(state, saga).filter(it -> !it.isAfter(now())).isPresent();
  }

  /**
   * Returns the events for a new outcome. One for a key that was first used earlier, with another
   * action, lets the key last for a whole TTL again.
   */
  List<Wire> withRenewal(Optional<ParticipantState.Decided> outcome) {
    long now = now().toEpochMilli();
    var renewal =
        outcome
            .filter(it -> Failures.definitionOf(it.saga()).isEmpty())
            .filter(it -> it.started() != StartTime.UNKNOWN && now - it.started() > RENEWAL_MILLIS)
            .map(it -> ParticipantState.renewal(it.saga(), now));
    return Stream.<Wire>concat(outcome.stream(), renewal.stream()).toList();
  }

  /** Earlier releases did not record a key's first use, and kept it for one window. */
  private Optional<Instant> keyExpiry(PartitionState state, String saga) {
    long started = state.resident.startOf(saga);
    return Failures.definitionOf(saga).isEmpty() && started != StartTime.UNKNOWN
        ? Optional.of(
            Instant.ofEpochMilli(Math.max(started, state.resident.renewalOf(saga))).plus(keyTtl))
        : Optional.empty();
  }

  private void checkAfter(String saga, Duration delay) {
    timers.startSingleTimer(saga, new Check(saga), delay);
  }

  void receive(PartitionState state, Message message) {
    String saga = message.saga();
    String item = PartitionState.OUTCOMES + saga;
    switch (message) {
      case Message it when !state.resident.outcomes().containsKey(saga) -> {}
      case Check it ->
          context.pipeToSelf(
              phaseOf(state, saga),
              (phase, failure) -> new Checked(saga, failure == null ? phase : Phase.UNFINISHED));
      case Checked it when timers.isTimerActive(saga) -> {} // A request has arrived meanwhile.
      case Checked it when it.phase() != Phase.UNFINISHED -> {
        state.idle.remove(item);
        timers.startSingleTimer(
            saga, new Evict(saga), it.phase() == Phase.EXPIRED ? Duration.ZERO : window);
      }
      case Checked it -> {
        if (passivatesOutcomes) {
          state.idle.addFirst(item);
        }
        checkAfter(saga, window);
      }
      // An action that hangs needs the tombstone of its compensation when it returns.
      case Evict it when changes.hasPending(saga) -> timers.startSingleTimer(saga, it, window);
      // Not persisted: outcomes that a replay restores are evicted again.
      case Evict it -> state.remove(item);
    }
  }

  private CompletionStage<Phase> phaseOf(PartitionState state, String saga) {
    String definition = Failures.definitionOf(saga);
    if (definition.isEmpty()) {
      return CompletableFuture.completedStage(
          keyExpiry(state, saga).map(this::phaseOf).orElse(Phase.FINISHED));
    }
    var id = RequestKey.of(saga.replaceFirst("/1$", ""));
    return Resender.call(
            participant.placement(),
            "saga-" + definition,
            actor ->
                actor.<Saga.GetReply>askOnce(
                    it -> new Saga.Get(id, it),
                    () -> new UnavailableException("No reply about " + saga)))
        .thenApply(reply -> reply instanceof Saga.Standing it ? phaseOf(it) : Phase.EXPIRED);
  }

  /** The window covers the difference between the clocks of the key's two partitions. */
  private Phase phaseOf(Instant keyExpiry) {
    if (keyExpiry.plus(window).isBefore(now())) {
      return Phase.EXPIRED;
    }
    return passivatesOutcomes && keyExpiry.isAfter(now()) ? Phase.UNFINISHED : Phase.FINISHED;
  }

  private Phase phaseOf(Saga.Standing saga) {
    if (!saga.status().ended()) {
      return Phase.UNFINISHED;
    }
    return saga.since().plus(window).plus(CLOCK_MARGIN).isBefore(now())
        ? Phase.EXPIRED
        : Phase.FINISHED;
  }

  /** Adds jitter, to avoid a burst. */
  void checkSoon(String saga) {
    checkAfter(
        saga,
        Duration.ofMillis(Math.floorMod(saga.hashCode() * 0x9E3779B97F4A7C15L, window.toMillis())));
  }

  @Override
  public Pages pages(PartitionState state) {
    return state.pages;
  }

  @Override
  public SequencedSet<String> idle(PartitionState state) {
    return state.idle;
  }

  @Override
  public Item encode(PartitionState state, String key) {
    Optional<Instant> expiry =
        key.startsWith(PartitionState.OUTCOMES)
            ? keyExpiry(state, key.substring(1))
            : Optional.empty();
    return state.encode(
        key, expiry.map(it -> it.plus(window)).orElse(now().plus(PASSIVATED_CHECK_INTERVAL)));
  }

  @Override
  public Wire activation(Item item) {
    return new PartitionState.Activated(item);
  }

  @Override
  public boolean acceptsDue(PartitionState state) {
    return state.resident.outcomes().size() < MAX_RESIDENT_FOR_CHECKS;
  }

  @Override
  public void activated(PartitionState state, String key) {
    if (key.startsWith(PartitionState.OUTCOMES)) {
      if (state.rows.takesFinished()) {
        checkAfter(key.substring(1), ACTIVATED_CHECK_DELAY);
      } else {
        checkSoon(key.substring(1));
      }
    }
  }

  @Override
  public void passivating(PartitionState state, String key) {
    if (key.startsWith(PartitionState.OUTCOMES)) {
      timers.cancel(key.substring(1));
    }
  }

  @Override
  public Instant now() {
    return participant.partitions().calendar().withoutSkips();
  }

  @Override
  public long runningMillis() {
    return participant.partitions().calendar().age().toMillis();
  }

  @Override
  public RowState rows(PartitionState state) {
    return state.rows;
  }

  @Override
  public boolean wantsRows(PartitionState state) {
    return (state.pages.size() > 0 || state.resident.size() > participant.maxResident() / 2)
        && participant.partitions().allowsRows();
  }
}
