package dev.troupe.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.ratelimit.Limit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Limits, bounded replies and idempotency keys of the replicated state. */
class QuotaTest {

  private static final int FRAME = 256 * 1024;
  private static final Duration SECOND = Duration.ofSeconds(1);

  private CoordinationState state = empty(1_000_000, 32 << 20, FeatureLevel.LEVEL_1);

  private static CoordinationState empty(long maxEntries, long maxBytes, int level) {
    return CoordinationState.empty(
            new CoordinationSettings(maxEntries, 10_000, SECOND, SECOND, maxBytes, 100_000, SECOND))
        .atFeatureLevel(level);
  }

  private Object apply(Change<?> change) {
    var step = state.apply(change, 1);
    state = step.state();
    return step.reply();
  }

  private Object query(Ask<?> query) {
    return state.answer(query).orElseThrow();
  }

  private long lease() {
    return ((Lease.Granted) apply(new Lease.Grant("me", 1_000))).lease();
  }

  private static Key.Write put(String key, String value) {
    return new Key.Write(0, List.of(), List.of(Operation.put(key, value)));
  }

  /** Returns the reason for the first rejection. */
  private String fill(Function<Integer, Change<?>> change) {
    for (int i = 0; i < 1_000; i++) {
      if (apply(change.apply(i)) instanceof Ask.Refusal(String reason)) {
        return reason;
      }
    }
    throw new AssertionError("nothing was rejected");
  }

  private static int bytes(Object reply) {
    return CoordinationState.CODEC.bytes(reply).length;
  }

  @Test
  void fullJobQueueCanBeDrained() {
    state = empty(20, 32 << 20, FeatureLevel.LEVEL_1);
    assertThat(fill(i -> new Job.Enqueue("q", "job", 5, 0, 3)))
        .contains("jobs", "max-entries = 20");
    long lease = lease();
    assertThat(apply(new Lock.Acquire("door", lease, ""))).isInstanceOf(Lock.Acquired.class);
    assertThat(apply(put("result", "ok"))).isInstanceOf(Key.Written.class);
    assertThat(apply(new Job.Take("q", lease, 500))).isInstanceOf(Job.Taken.class);
  }

  /** Older members and existing logs depend on this. */
  @Test
  void initialFeatureLevelHasOneSharedLimitAndNoneInBytes() {
    state = empty(20, 1_024, FeatureLevel.INITIAL);
    assertThat(fill(i -> put("key" + i, "v".repeat(30_000)))).contains("max-entries = 20");
    assertThat(state.keys().history()).hasSize(20);
    assertThat(apply(new Lease.Grant("me", 1_000))).isInstanceOf(Ask.Refusal.class);
  }

  @Test
  void everyPoolIsLimitedInBytes() {
    String text = "x".repeat(1_000);
    List<Function<Integer, Change<?>>> changes =
        List.of(
            i -> put("key" + i, text),
            i -> new Job.Enqueue("q", text, 5, 0, 3),
            i -> new Lease.Grant(text, 1_000),
            i -> new Lock.Acquire("lock" + i, 1, text),
            i -> new Limit.Claim(text + i, 1, 10, 1),
            i -> Requests.Once.of(text + i, put("key", "v")));
    for (var change : changes) {
      state = empty(1_000_000, 20_000, FeatureLevel.LEVEL_1);
      lease();
      assertThat(fill(change)).contains("max-bytes = 20000");
    }
  }

  @Test
  void stateAboveALoweredLimitCanStillShrink() {
    apply(put("a", "x".repeat(5_000)));
    apply(put("b", "x".repeat(5_000)));
    state = state.limitedBy(new TreeMap<>(Map.of("max-bytes", 1_024L)));
    assertThat(apply(put("c", ""))).isInstanceOf(Ask.Refusal.class);
    assertThat(apply(put("a", "short"))).isInstanceOf(Key.Written.class);
    assertThat(lease()).isPositive();
  }

  @Test
  void groupWhoseRulesPredateTheLimitInBytesIgnoresTheSetting() {
    state = empty(1_000, 1_024, FeatureLevel.LEVEL_1).limitedBy(new TreeMap<>());
    assertThat(apply(put("a", "x".repeat(5_000)))).isInstanceOf(Key.Written.class);
  }

  @Tag("slow")
  @Test
  void groupWithoutALimitInBytesMayGrowBy32MiBAfterItsUpgrade() {
    String mebibyte = "x".repeat((1 << 20) - 204);
    state = state.limitedBy(new TreeMap<>());
    for (int i = 100; i < 140; i++) {
      apply(put("a" + i, mebibyte));
    }
    state = state.atFeatureLevel(FeatureLevel.LEVEL_2);
    assertThat(fill(i -> put("b" + (100 + i), mebibyte))).contains("max-bytes = " + (72 << 20));
    assertThat(fill(i -> new Job.Enqueue("q", mebibyte, 5, 0, 3)))
        .contains("max-bytes = " + (32 << 20));

    state = state.limitedBy(new TreeMap<>(Map.of("max-bytes", 80L << 20)));
    assertThat(fill(i -> put("c" + (100 + i), mebibyte))).contains("max-bytes = " + (80 << 20));
  }

  /** Otherwise a member that restarts would have a higher limit than the others. */
  @Test
  void sizeAtTheUpgradeSurvivesASnapshot() throws IOException {
    apply(put("before", "v"));
    state = state.atFeatureLevel(FeatureLevel.LEVEL_2);
    apply(put("after", "v"));
    var snapshot = new ByteArrayOutputStream();
    CoordinationState.CODEC.write(state.image(), snapshot);
    assertThat(read(snapshot.toByteArray()).atFeatureLevel(FeatureLevel.LEVEL_2).quota().baseline())
        .contains(new Quota.Baseline(207, 0, 0));
  }

  /** Level 1 keeps its behaviour, because existing logs are replayed at it. */
  @Test
  void leaseWithAClaimedJobIsRevokedEvenIfTheJobPoolIsFull() {
    state = empty(1_000, 2_020, FeatureLevel.LEVEL_1);
    fill(i -> new Job.Enqueue("q", "job", 5, 0, 3));
    long lease = lease();
    apply(new Job.Take("q", lease, 500));
    assertThat(apply(new Lease.Revoke(lease))).isInstanceOf(Ask.Refusal.class);
    state = state.atFeatureLevel(FeatureLevel.LEVEL_2);
    assertThat(apply(new Lease.Revoke(lease))).isEqualTo(new Lease.Revoked(true));
  }

  @Test
  void innerReleaseIsRejectedIfItsIdempotencyKeyDoesNotFit() {
    state = empty(5, 32 << 20, FeatureLevel.LEVEL_2);
    var acquire = new Lock.Acquire("door", lease(), "");
    apply(acquire);
    apply(acquire);
    fill(i -> Requests.Once.of("k" + i, put("a", "v")));
    var release = new Lock.Release("door", acquire.lease());
    assertThat(apply(Requests.Once.of("inner", release))).isInstanceOf(Ask.Refusal.class);
    assertThat(apply(release)).isEqualTo(new Lock.Released(1));
    assertThat(apply(Requests.Once.of("outer", release))).isEqualTo(new Lock.Released(0));
  }

  @Test
  void withdrawalLeavesTheQueueButNeverFreesAPermit() {
    long holder = lease();
    long served = lease();
    long waiting = lease();
    apply(new Lock.Acquire("door", holder, ""));
    long first = ((Lock.Queued) apply(new Lock.Acquire("door", served, ""))).ticket();
    long second = ((Lock.Queued) apply(new Lock.Acquire("door", waiting, ""))).ticket();
    apply(new Lock.Release("door", holder));

    assertThat(apply(new Requests.Withdraw("door", served, first)))
        .isInstanceOf(Lock.Acquired.class);
    assertThat(apply(new Requests.Withdraw("door", holder, second))).isEqualTo(new Lock.Gone());
    assertThat(((Lock.View) query(new Lock.Look("door"))).waiting()).isOne();
    assertThat(apply(new Requests.Withdraw("door", waiting, second))).isEqualTo(new Lock.Gone());
    var view = (Lock.View) query(new Lock.Look("door"));
    assertThat(view.waiting()).isZero();
    assertThat(view.holders()).extracting(Lock.Holder::lease).containsExactly(served);
  }

  @Test
  void failureIsRecordedEvenIfItsReasonDoesNotFit() {
    state = empty(1_000, 2_000, FeatureLevel.LEVEL_1);
    fill(i -> new Job.Enqueue("q", "job", 5, 0, 3));
    var job = (Job.Taken) apply(new Job.Take("q", lease(), 500));
    assertThat(apply(new Job.Fail(job.job(), job.token(), "x".repeat(50_000), 0)))
        .isEqualTo(new Job.Done());
    assertThat(state.jobs().bytes()).isLessThan(2_100);
  }

  @Test
  void historyIsLimitedInBytes() {
    for (int i = 0; i < 50; i++) {
      apply(put("state", "x".repeat(30_000)));
    }
    assertThat(state.keys().history().keySet()).containsExactly(48L, 49L, 50L);
    assertThat(query(new Key.Watch("", 46, 10))).isEqualTo(new Key.Compacted(48));
  }

  @Test
  void repliesFitAFrame() {
    String text = "€".repeat(40_000);
    for (int i = 0; i < 5; i++) {
      apply(put("key" + i, text));
      apply(new Job.Enqueue("q", text, 5, 0, 3));
      apply(new Lease.Grant(text, 1_000));
      apply(new Lock.Acquire("door", lease(), text, 3, true, 0));
    }
    var conditions = Collections.nCopies(100, Condition.absent("key0"));
    assertThat(
            List.of(
                apply(new Key.Write(0, conditions, List.of(Operation.delete("key0")))),
                apply(new Lock.Acquire("door", lease(), "", 3, false, 0)),
                query(new Key.Browse("", "", -1)),
                query(new Job.Browse("q", false, 0, 100)),
                query(new Lease.Browse(0, 100)),
                query(new Lock.Look("door")),
                query(new Lock.Browse("door", 0, 100))))
        .allMatch(reply -> bytes(reply) < FRAME / 2);
  }

  @Test
  void watcherMustRereadAfterARevisionThatNoReplyCanHold() {
    state = state.limitedBy(new TreeMap<>(Map.of("history-bytes", 1L << 30)));
    long lease = lease();
    for (int i = 0; i < 10; i++) {
      apply(new Key.Write(lease, List.of(), List.of(Operation.put(i + "k".repeat(40_000), ""))));
    }
    apply(new Lease.Revoke(lease));
    assertThat(query(new Key.Watch("", 10, 100))).isEqualTo(new Key.Compacted(12));
  }

  @Test
  void emptyKeyIsListedAndDoesNotEndAPage() {
    List.of("", "a", "b").forEach(key -> apply(put(key, "v")));
    var page = (Key.Page) query(new Key.Browse("", "", 1));
    assertThat(page.entries()).extracting(Key.Entry::key).containsExactly("", "a");
    assertThat(page.more()).isTrue();
  }

  @Test
  void idempotencyKeyAppliesOnceSurvivesASnapshotAndExpires() throws IOException {
    var once = Requests.Once.of("k1", new Job.Enqueue("q", "bill", 5, 0, 3));
    Object first = apply(once);
    var snapshot = new ByteArrayOutputStream();
    CoordinationState.CODEC.write(state.image(), snapshot);
    state = read(snapshot.toByteArray());

    assertThat(apply(once)).isEqualTo(first);
    assertThat(apply(Requests.Once.of("k1", put("a", "v")))).isEqualTo(new Requests.KeyReused());
    assertThat(state.jobs().size() + state.keys().size()).isEqualTo(1);
    assertThat(state.nextDue()).isGreaterThan(Duration.ofMinutes(10).toMillis());
    assertThat(state.pass(state.nextDue()).state().idempotencyKeys())
        .isEqualTo(IdempotencyKeys.NONE);
  }

  @Test
  void leaseIsRevokedEvenIfItsIdempotencyKeyDoesNotFit() {
    state = empty(3, 32 << 20, FeatureLevel.LEVEL_1);
    long lease = lease();
    fill(i -> Requests.Once.of("k" + i, put("a", "v")));
    assertThat(apply(Requests.Once.of("last", new Lease.Revoke(lease))))
        .isEqualTo(new Lease.Revoked(true));
  }

  @Test
  void repeatedHoldNeedsOneRelease() {
    var hold = new Requests.Hold(new Lock.Acquire("door", lease(), ""));
    assertThat(apply(hold)).isEqualTo(apply(hold));
    apply(new Lock.Release("door", hold.lease()));
    assertThat(((Lock.View) query(new Lock.Look("door"))).holders()).isEmpty();
  }

  @Test
  void snapshotOfTheFirstReleaseOpensWithItsSizesCounted() throws IOException {
    long lease = lease();
    apply(new Lock.Acquire("door", lease, "me"));
    apply(put("colour", "red"));
    apply(new Job.Enqueue("q", "bill", 5, 0, 3));
    apply(new Limit.Claim("bank", lease, 10, 5));
    try (var stored = getClass().getResourceAsStream("snapshot-version-1.txt")) {
      String hex = new String(stored.readAllBytes(), StandardCharsets.US_ASCII).strip();
      assertThat(read(HexFormat.of().parseHex(hex)).image()).isEqualTo(state.image());
    }
  }

  @Test
  void snapshotWithKeysAsValuesReadsBackEqual() throws IOException {
    long lease = lease();
    apply(new Lock.Acquire("door", lease, "me"));
    apply(Requests.Once.of("once", put("colour", "red")));
    apply(new Job.Enqueue("q", "bill", 5, 0, 3));
    apply(new Limit.Claim("bank", lease, 10, 5));
    var written = new ByteArrayOutputStream();
    CoordinationState.CODEC.write(state.image(), written, FeatureLevel.LEVEL_2);
    assertThat(read(written.toByteArray()).image()).isEqualTo(state.image());
  }

  private CoordinationState read(byte[] snapshot) throws IOException {
    return CoordinationState.CODEC.read(
        new ByteArrayInputStream(snapshot), empty(1_000_000, 32 << 20, FeatureLevel.LEVEL_1));
  }
}
