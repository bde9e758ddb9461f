package dev.troupe.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.CborForm;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.lock.LockEntry;
import dev.troupe.coordination.ratelimit.Limit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies random commands and checks the invariants after each. */
class CoordinationStateTest {

  private static final CborForm<CoordinationState> FORM = CoordinationState.CODEC;

  private static final CoordinationState EMPTY =
      CoordinationState.empty(
          new CoordinationSettings(200, 20, Duration.ofSeconds(1), Duration.ofSeconds(1)));

  private final Map<String, Long> tokens = new HashMap<>();
  private SplittableRandom random;

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void invariantsHoldAfterEveryRandomCommand(long seed) throws Exception {
    random = new SplittableRandom(seed);
    var empty = EMPTY.atFeatureLevel((int) (seed % 2));
    var state = empty;
    var waiting = new ArrayList<Awaited<?>>();
    long moment = 1;
    for (int i = 0; i < 3_000; i++) {
      if (random.nextInt(4) == 0) {
        moment += random.nextInt(400);
        state = check(state, state.pass(moment), waiting);
        assertThat(state.nextDue()).isGreaterThan(moment);
      }
      var change = change(state);
      var read = (Change<?>) FORM.message(FORM.bytes(change));
      assertThat(read).isEqualTo(change);
      var step = state.apply(change, moment);
      assertThat(FORM.message(FORM.bytes(step.reply()))).isEqualTo(step.reply());
      state = check(state, step, waiting);
      var question = question(state, step.reply());
      if (state.answer(question).isEmpty()) {
        waiting.add(question);
      }
    }
    var bytes = new ByteArrayOutputStream();
    FORM.write(state.image(), bytes);
    assertThat(FORM.read(new ByteArrayInputStream(bytes.toByteArray()), empty)).isEqualTo(state);

    // When all leases have ended, nothing that was attached to one is left.
    var end = state.pass(moment + 10_000_000).state().pass(moment + 10_001_000).state();
    assertThat(end.leases().held()).isEmpty();
    assertThat(end.locks().entries()).isEmpty();
    assertThat(end.locks().leases()).isEqualTo(Attached.NONE);
    assertThat(end.keys().values().values()).allMatch(value -> value.lease() == 0);
    assertThat(end.jobs().leases()).isEqualTo(Attached.NONE);
    assertThat(end.limits().entries()).isEmpty();
    assertThat(end.leases().bytes() + end.locks().bytes() + end.limits().bytes()).isZero();
    assertThat(end.nextDue()).isEqualTo(Long.MAX_VALUE);
  }

  private CoordinationState check(
      CoordinationState before, Step<CoordinationState> step, List<Awaited<?>> waiting) {
    var state = step.state();
    // Every waiting query that has an answer now must have been notified.
    waiting.removeIf(
        question -> {
          boolean answered = state.answerAfter(before, question).isPresent();
          assertThat(
                  !answered
                      || step.touched().stream().anyMatch(it -> it.startsWith(question.topic())))
              .as("%s is answered, and touched are %s", question, step.touched())
              .isTrue();
          return answered;
        });
    state
        .locks()
        .entries()
        .forEach(
            (name, entry) -> {
              assertThat(entry.holders().size()).isLessThanOrEqualTo(entry.places());
              boolean full = entry.holders().size() + entry.emptyUntil().size() == entry.places();
              assertThat(full || entry.queue().isEmpty()).as("%s %s", name, entry).isTrue();
              entry.holders().values().forEach(place -> rises(before, name, place));
            });
    state
        .limits()
        .entries()
        .values()
        .forEach(
            entry ->
                assertThat(entry.shares().values().stream().mapToLong(it -> it.share()).sum())
                    .isLessThanOrEqualTo(100_000));
    return state;
  }

  /** A new holder's token is higher than any before. */
  private void rises(CoordinationState before, String name, LockEntry.Place place) {
    var known = before.locks().entries().get(name);
    if (known == null
        || known.holders().values().stream().noneMatch(it -> it.token() == place.token())) {
      assertThat(place.token()).isGreaterThan(tokens.getOrDefault(name, 0L));
    }
    tokens.merge(name, place.token(), Math::max);
  }

  private Change<?> change(CoordinationState state) {
    var leases = List.copyOf(state.leases().held().keySet());
    long lease = leases.isEmpty() ? 99 : leases.get(random.nextInt(leases.size()));
    String name = "n" + random.nextInt(4);
    var jobs = List.copyOf(state.jobs().items().keySet());
    long job = jobs.isEmpty() ? 0 : jobs.get(random.nextInt(jobs.size()));
    long token = jobs.isEmpty() ? 0 : state.jobs().items().get(job).token();
    return switch (random.nextInt(16)) {
      case 0, 1 -> new Lease.Grant("me", 100 + random.nextInt(3_000));
      case 2 -> new Lease.Renew(leases);
      case 3 -> new Lease.Revoke(lease);
      case 4, 5 ->
          new Lock.Acquire(
              name,
              lease,
              "",
              1 + name.charAt(1) % 2,
              random.nextBoolean(),
              random.nextInt(2) * 200);
      case 6 -> new Lock.Release(name, lease);
      case 7 ->
          new Key.Write(
              random.nextBoolean() ? 0 : lease,
              List.of(),
              List.of(Operation.put(name, "v" + random.nextInt(9))));
      case 8 ->
          new Key.Write(
              0,
              List.of(Key.Condition.value(name, "v1")),
              List.of(Operation.delete(name), Operation.put(name + "x", "")));
      case 9 ->
          new Job.Enqueue(
              name, "p", random.nextInt(10), random.nextInt(2) * 300, 1 + random.nextInt(3));
      case 10, 11 -> new Job.Take(name, lease, 500);
      case 12 -> new Job.Complete(job, token);
      case 13 -> new Job.Fail(job, token, "why", random.nextInt(2) * 100);
      case 14 -> new Job.Revive(job);
      default -> new Limit.Claim(name, lease, 100, random.nextInt(150));
    };
  }

  private Awaited<?> question(CoordinationState state, Object reply) {
    String name = "n" + random.nextInt(4);
    return switch (random.nextInt(4)) {
      case 0 -> new Key.Watch(name, state.keys().revision(), 10);
      case 1 -> new Job.AwaitWork(name);
      case 2 -> new Lock.Observe(name, (Lock.View) state.answer(new Lock.Look(name)).orElseThrow());
      default ->
          new Lock.AwaitTurn(
              name, reply instanceof Lock.Queued(long ticket, int ahead) ? ticket : 0);
    };
  }
}
