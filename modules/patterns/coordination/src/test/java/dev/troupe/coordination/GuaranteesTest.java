package dev.troupe.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.ratelimit.Limit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The guarantees of each pattern, shown on the replicated state. */
class GuaranteesTest {

  private static final long LEASE = 1_000;

  private CoordinationState state =
      CoordinationState.empty(
          new CoordinationSettings(100, 10, Duration.ofSeconds(1), Duration.ofSeconds(1)));

  private long moment = 1;

  private <R> R does(Change<R> change) {
    var step = state.apply(change, moment);
    state = step.state();
    @SuppressWarnings("unchecked")
    R reply = (R) step.reply();
    return reply;
  }

  private long lease() {
    return does(new Lease.Grant("me", LEASE)).lease();
  }

  /** Advances time until all leases have expired. */
  private void leasesEnd() {
    moment += 2 * LEASE;
    state = state.pass(moment).state();
  }

  private Lock.View lock() {
    return (Lock.View) state.answer(new Lock.Look("door")).orElseThrow();
  }

  @Test
  void releaseByAFormerHolderHasNoEffect() {
    long slow = lease();
    does(new Lock.Acquire("door", slow, ""));
    leasesEnd();
    long next = lease();
    does(new Lock.Acquire("door", next, ""));
    does(new Lock.Release("door", slow));
    assertThat(lock().holders()).extracting(Lock.Holder::lease).containsExactly(next);
  }

  @Test
  void ticketZeroDoesNotReturnTheTokenOfAHolderThatNeverQueued() {
    does(new Lock.Acquire("door", lease(), ""));
    assertThat(state.answer(new Lock.AwaitTurn("door", 0)).orElseThrow())
        .isEqualTo(new Lock.Gone());
  }

  @Test
  void waitersAreServedInOrderOfArrival() {
    does(new Lock.Acquire("door", lease(), ""));
    long second = lease();
    long third = lease();
    does(new Lock.Acquire("door", second, ""));
    does(new Lock.Acquire("door", third, ""));
    does(new Lease.Revoke(1));
    assertThat(lock().holders()).extracting(Lock.Holder::lease).containsExactly(second);
    assertThat(lock().waiting()).isEqualTo(1);
  }

  private List<String> queue(long after, int most) {
    var page = (Lock.Page) state.answer(new Lock.Browse("door", after, most)).orElseThrow();
    assertThat(new Lock.View(page.holders(), page.waiting(), page.asOf())).isEqualTo(lock());
    return page.queue().stream().map(it -> it.note() + " " + it.left()).toList();
  }

  @Test
  void browseListsWaitersInOrder() {
    does(new Lock.Acquire("door", lease(), "ada"));
    long second = lease();
    long third = lease();
    does(new Lock.Acquire("door", third, "bob"));
    var last = (Lock.Queued) does(new Lock.Acquire("door", second, "eve"));
    assertThat(queue(0, 9)).containsExactly("bob 1049", "eve 1049");
    assertThat(queue(0, 1)).containsExactly("bob 1049");
    assertThat(queue(last.ticket() - 1, 9)).containsExactly("eve 1049");
    moment += LEASE / 2;
    does(new Lease.Renew(List.of(second)));
    assertThat(queue(0, 9)).containsExactly("bob 549", "eve 1049");
    does(new Lease.Revoke(third));
    assertThat(queue(0, 9)).containsExactly("eve 1049");
    does(new Lease.Revoke(1));
    assertThat(queue(0, 9)).isEmpty();
  }

  /** A page must fit a frame, however long the queue is. */
  @Test
  void longQueueIsPaged() {
    does(new Lock.Acquire("door", lease(), "ada"));
    for (int i = 0; i < 20; i++) {
      does(new Lock.Acquire("door", lease(), "x".repeat(10_000)));
    }
    assertThat(queue(0, 100)).hasSize(6);
  }

  /** Requests of a crashed holder may still be in flight. */
  @Test
  void lockDelayPostponesTheNextHolder() {
    does(new Lock.Acquire("door", lease(), "", 1, true, 5_000));
    leasesEnd();
    assertThat(does(new Lock.Acquire("door", lease(), "", 1, false, 0)))
        .isInstanceOf(Lock.Busy.class);
    moment += 6_000;
    state = state.pass(moment).state();
    assertThat(does(new Lock.Acquire("door", lease(), "", 1, false, 0)))
        .isInstanceOf(Lock.Acquired.class);
  }

  @Test
  void writeThatExpectsAnOlderVersionIsRejected() {
    var first = Operation.put("colour", "red");
    does(new Key.Write(0, List.of(Condition.absent("colour")), List.of(first)));
    does(new Key.Write(0, List.of(), List.of(Operation.put("colour", "blue"))));
    assertThat(does(new Key.Write(0, List.of(Condition.version("colour", 1)), List.of(first))))
        .isInstanceOf(Key.Different.class);
    assertThat(does(new Key.Write(0, List.of(Condition.version("colour", 2)), List.of(first))))
        .isEqualTo(new Key.Written(3));
  }

  @Test
  void watchReturnsAllMissedWritesOrCompacted() {
    for (int i = 0; i < 15; i++) {
      does(new Key.Write(0, List.of(), List.of(Operation.put("colour", "" + i))));
    }
    var events = (Key.Events) state.answer(new Key.Watch("", 12, 10)).orElseThrow();
    assertThat(events.events()).extracting(Key.Event::revision).containsExactly(13L, 14L, 15L);
    assertThat(state.answer(new Key.Watch("", 2, 10)))
        .hasValueSatisfying(it -> assertThat(it).isInstanceOf(Key.Compacted.class));
  }

  @Test
  void keyExpiresWithItsLease() {
    does(new Key.Write(lease(), List.of(), List.of(Operation.put("services/mail/1", "here"))));
    leasesEnd();
    var page = (Key.Page) state.answer(new Key.Browse("services/", "", 10)).orElseThrow();
    assertThat(page.entries()).isEmpty();
  }

  @Test
  void jobHasOneWorkerUntilItsClaimExpires() {
    does(new Job.Enqueue("mails", "Ada", 5, 0, 3));
    var slow = (Job.Taken) does(new Job.Take("mails", lease(), 500));
    assertThat(does(new Job.Take("mails", lease(), 500))).isEqualTo(new Job.Empty());
    leasesEnd();
    var next = (Job.Taken) does(new Job.Take("mails", lease(), 500));
    assertThat(next.token()).isGreaterThan(slow.token());
    assertThat(does(new Job.Complete(slow.job(), slow.token()))).isEqualTo(new Job.Lost());
    assertThat(does(new Job.Complete(next.job(), next.token()))).isEqualTo(new Job.Done());
  }

  @Test
  void jobThatAlwaysFailsIsDeadLettered() {
    does(new Job.Enqueue("mails", "Ada", 5, 0, 2));
    long worker = lease();
    for (int attempt = 1; attempt <= 2; attempt++) {
      var taken = (Job.Taken) does(new Job.Take("mails", worker, 500));
      does(new Job.Fail(taken.job(), taken.token(), "no address", 0));
    }
    assertThat(does(new Job.Take("mails", worker, 500))).isEqualTo(new Job.Empty());
    var dead = (Job.Page) state.answer(new Job.Browse("mails", true, 0, 10)).orElseThrow();
    assertThat(dead.jobs()).extracting(Job.Details::why).containsExactly("no address");
  }

  @Test
  void shareOfAnExpiredLeaseIsReassigned() {
    assertThat(does(new Limit.Claim("mails", lease(), 100, 100)))
        .isEqualTo(new Limit.Share(100_000));
    assertThat(does(new Limit.Claim("mails", lease(), 100, 100))).isEqualTo(new Limit.Share(0));
    leasesEnd();
    assertThat(does(new Limit.Claim("mails", lease(), 100, 100)))
        .isEqualTo(new Limit.Share(100_000));
  }

  @Test
  void limitBelowTheNumberOfNodesIsShared() {
    var leases = List.of(lease(), lease(), lease());
    for (int round = 0; round < 3; round++) {
      leases.forEach(lease -> does(new Limit.Claim("mails", lease, 1, 5)));
    }
    var view = (Limit.View) state.answer(new Limit.Look("mails")).orElseThrow();
    assertThat(view.shares()).extracting(Limit.Part::perSecond).containsOnly(0.333, 0.333, 0.333);
  }

  /** A command that no member can apply must not reach the log. */
  @Test
  void commandWithANullFieldIsRejected() {
    var form = CoordinationState.CODEC;
    var faulty = form.bytes(new Lock.Acquire(null, 1, null));
    assertThatThrownBy(() -> form.message(faulty)).hasMessageContaining("name");
    assertThatThrownBy(() -> Operation.put(null, "x")).hasMessageContaining("key");
  }
}
