package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.CompensationDecided;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.SagaEnded;
import dev.troupe.transactions.saga.Saga.StepDecided;
import dev.troupe.transactions.saga.Saga.StepRetried;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the invariants of sagas with random definitions, random replies and a crash after any
 * event.
 */
@Tag("sweep")
class SagaModelTest {

  private static final int SEEDS = 2_000;

  @Tag("slow")
  @Test
  void invariantsHoldForAnyReplies() {
    var ends = new TreeSet<SagaStatus>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      ends.add(new Run(seed).play());
    }
    assertThat(ends)
        .containsExactly(SagaStatus.COMPLETED, SagaStatus.COMPENSATED, SagaStatus.ABANDONED);
  }

  private static final class Run {
    final SplittableRandom random;
    final SagaDefinition definition;
    final ShardDriver shard;
    final List<Participant.Reply> sent = new ArrayList<>();
    final TreeSet<Long> settled = new TreeSet<>(); // keys that can no longer take effect
    final String what;
    int checked;

    Run(long seed) {
      random = new SplittableRandom(seed);
      definition = Plans.random(random);
      shard = new ShardDriver(definition);
      what =
          "seed "
              + seed
              + ", stages of "
              + definition.stages().stream().map(Stage::steps).map(List::size).toList();
    }

    SagaStatus play() {
      shard.start(1);
      for (int i = 0; i < 500 && !shard.status(1).ended(); i++) {
        check();
        move();
      }
      check();
      assertThat(shard.status(1).ended()).as(what).isTrue();
      return shard.status(1);
    }

    private void move() {
      shard.pass(Duration.ofSeconds(random.nextInt(10)));
      List<StepProgress> waiting = shard.saga(1).inFlight();
      switch (random.nextInt(12)) {
        case 0 -> shard.deadline(1);
        case 1 -> shard.restart();
        case 2 -> shard.restartFromSnapshot();
        case 3 -> { // an old answer comes again
          if (!sent.isEmpty()) {
            shard.answer(sent.get(random.nextInt(sent.size())));
          }
        }
        default -> {
          if (shard.status(1) == SagaStatus.PARKED) {
            operate();
          } else {
            assertThat(waiting)
                .as("%s: it is stalled without a pending request", what)
                .isNotEmpty();
            answer(waiting.get(random.nextInt(waiting.size())));
          }
        }
      }
    }

    private void operate() {
      if (random.nextInt(5) == 0) {
        shard.abandon(1);
      } else {
        shard.resume(1);
      }
    }

    private void answer(StepProgress step) {
      RequestKey key = step.request().orElseThrow().key();
      int lot = random.nextInt(20);
      if (lot < 3) {
        shard.attemptTimedOut(1, step.name());
        shard.retry(key);
        return;
      }
      Participant.Reply reply =
          switch (lot) {
            case 3 -> new Participant.Expired(key);
            case 4 -> new Participant.Overloaded(key);
            case 5, 6 -> new Participant.Refused(key, "no");
            default -> new Participant.Done(key, Facts.of("receipt", key.sequence()));
          };
      sent.add(reply);
      if (!(reply instanceof Participant.Overloaded)) {
        settled.add(key.sequence());
      }
      shard.answer(reply);
    }

    /** Checks each new event against the state in which it was decided. */
    private void check() {
      for (; checked < shard.events.size(); checked++) {
        Event event = shard.events.get(checked);
        if (checked > 0) {
          checkInvariants(event, progress(checked));
        }
      }
      replay();
    }

    private Progress progress(int events) {
      return shard
          .replayed(shard.events.subList(0, events), shard.definitions)
          .table()
          .find(ShardDriver.id(1))
          .orElseThrow();
    }

    private void checkInvariants(Event event, Progress before) {
      switch (event) {
        case StepDecided e -> {
          assertThat(before.status()).as(what).isEqualTo(SagaStatus.RUNNING);
          assertThat(before.step(e.step()).status()).as(what).isEqualTo(StepStatus.PENDING);
          stagesBefore(e.step())
              .forEach(
                  stage ->
                      assertThat(Plan.of(definition).progress(before, stage))
                          .as("%s: %s is requested too early", what, e.step())
                          .allMatch(step -> step.status() == StepStatus.DONE));
          newKey(e.request(), before);
          before
              .step(e.step())
              .request()
              .ifPresent(
                  old ->
                      assertThat(settled)
                          .as("%s: %s may still take effect", what, old)
                          .contains(old.key().sequence()));
        }
        case CompensationDecided e -> {
          assertThat(before.step(e.step()).status())
              .as("%s: %s was not done", what, e.step())
              .isIn(StepStatus.DONE, StepStatus.UNKNOWN);
          definition.stages().stream()
              .filter(Stage::pivot)
              .flatMap(stage -> Plan.of(definition).progress(before, stage).stream())
              .forEach(
                  pivot ->
                      assertThat(pivot.attempts() == 0 || pivot.status() == StepStatus.REFUSED)
                          .as("%s: it is compensated after its pivot", what)
                          .isTrue());
          stagesAfter(e.step())
              .forEach(
                  stage ->
                      assertThat(undoable(Plan.of(definition).progress(before, stage)))
                          .as("%s: %s is undone too early", what, e.step())
                          .allMatch(Run::leftNothing));
          newKey(e.request(), before);
        }
        case StepRetried e -> {
          assertThat(before.step(e.step()).status().inFlight()).as(what).isTrue();
          assertThat(e.attempt()).as(what).isBetween(2, 3);
        }
        case SagaEnded e -> {
          boolean forward = e.outcome() == SagaStatus.COMPLETED;
          assertThat(forward ? before.steps() : undoable(before.steps()))
              .as("%s: ends %s", what, e.outcome())
              .allMatch(step -> forward ? step.status() == StepStatus.DONE : leftNothing(step));
        }
        default -> {}
      }
    }

    private void newKey(Request request, Progress before) {
      assertThat(before.steps())
          .as("%s: key %s", what, request.key())
          .allMatch(
              step ->
                  step.request().map(r -> r.key().sequence()).orElse(0L)
                      < request.key().sequence());
    }

    private List<StepProgress> undoable(List<StepProgress> steps) {
      return steps.stream()
          .filter(step -> Plan.of(definition).step(step.name()).undo().isPresent())
          .toList();
    }

    private static boolean leftNothing(StepProgress step) {
      return switch (step.status()) {
        case PENDING, REFUSED, COMPENSATED -> true;
        default -> false;
      };
    }

    private List<Stage> stagesBefore(String step) {
      return definition.stages().subList(0, stageOf(step));
    }

    private List<Stage> stagesAfter(String step) {
      return definition.stages().subList(stageOf(step) + 1, definition.stages().size());
    }

    private int stageOf(String name) {
      for (int i = 0; i < definition.stages().size(); i++) {
        if (definition.stages().get(i).steps().stream().anyMatch(s -> s.name().equals(name))) {
          return i;
        }
      }
      throw new AssertionError(name);
    }

    /**
     * A replay restores the same state. If only a prefix of a batch of events was persisted, the
     * rest is decided again, with the same keys.
     */
    private void replay() {
      var replayed = shard.replayed(shard.events, shard.definitions);
      assertThat(replayed.snapshot()).as(what).isEqualTo(shard.state.snapshot());
      var restored =
          new SagaState(shard.settings, shard.definitions, ShardDriver.CLIENT, Optional.empty())
              .restore(replayed.snapshot());
      assertThat(restored.snapshot()).as(what).isEqualTo(replayed.snapshot());
      assertThat(replayed.recovered(ShardDriver.id(1), shard.now)).as(what).isEmpty();

      int all = shard.events.size();
      for (int cut = shard.batch + 1; cut < all; cut++) {
        var torn = shard.replayed(shard.events.subList(0, cut), shard.definitions);
        if (torn.table().find(ShardDriver.id(1)).orElseThrow().status() != SagaStatus.PARKED) {
          assertThat(torn.recovered(ShardDriver.id(1), shard.events.getLast().at()))
              .as("%s: cut after %s", what, shard.events.get(cut - 1))
              .isEqualTo(shard.events.subList(cut, all));
        }
      }
    }
  }
}
