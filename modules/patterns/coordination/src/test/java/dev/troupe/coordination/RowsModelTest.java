package dev.troupe.coordination;

import static dev.troupe.coordination.CoordinationState.CODEC;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Deferral;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.GroupRows;
import dev.troupe.consensus.rows.RowLog;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.consensus.rows.Scan;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.coordination.LeaderCommands.Context;
import dev.troupe.coordination.LeaderCommands.Prepared;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.Claims.Lane;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.JobStore.Position;
import dev.troupe.coordination.jobs.StoredQueue;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.core.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Gives the same commands to a state with a tiny heap and rows, and to one that keeps all in its
 * heap. Their replies must be equal, although reads are stale and loads arrive late.
 */
@Tag("slow")
@Tag("sweep")
class RowsModelTest {

  private static final int POOL_BYTES = 64_000;
  private static final long DATE = 1_800_000_000_000L;
  private static final List<String> QUEUES = List.of("a", "b");

  private CoordinationState paged = empty(POOL_BYTES);
  private CoordinationState model = empty(1L << 40);

  /** Each version of the rows. */
  private final List<PSortedMap<String, Bytes>> journal =
      new ArrayList<>(List.of(TreePMap.empty()));

  private final List<Job.Taken> claimed = new ArrayList<>();
  private final List<Change<?>> lateLoads = new ArrayList<>();
  private SplittableRandom random = new SplittableRandom(0);
  private long time = 1;
  private int deferrals;

  private static CoordinationState empty(long maxBytes) {
    var settings =
        new CoordinationSettings(1 << 20, 1, ofSeconds(1), ofSeconds(1), maxBytes, 1, ofSeconds(1));
    return CoordinationState.empty(settings).atFeatureLevel(FeatureLevel.LEVEL_4);
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("troupe.seeds", 6));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void rowsChangeNoReply(int seed) throws IOException {
    random = new SplittableRandom(seed);
    int level = seed % 2 == 0 ? FeatureLevel.LEVEL_4 : FeatureLevel.LEVEL_5;
    both(new LeaderCommands.SetDate(DATE + time));
    apply(new RowLog.Begin(1, POOL_BYTES / 16));
    long lease = ((Lease.Granted) both(new Lease.Grant("worker", 3_600_000))).lease();
    long mostStored = 0;
    for (int step = 0; step < 3_000; step++) {
      if (step == 1_200) {
        paged = paged.atFeatureLevel(level);
        model = model.atFeatureLevel(level);
      }
      boolean fills = step / 500 % 2 == 0;
      Object reply = both(random.nextInt(10) < (fills ? 7 : 1) ? enqueue() : other(lease));
      if (reply instanceof Claims.ClaimedMany(var jobs)) {
        jobs.forEach(it -> claimed.add(it.job().orElseThrow()));
      }
      background();
      for (String queue : QUEUES) {
        var usage = new Claims.GetUsage(queue);
        assertThat(paged.answer(usage)).isEqualTo(model.answer(usage));
      }
      mostStored = Math.max(mostStored, paged.stored().count());
      assertThat(paged.jobs().bytes() + paged.idempotencyKeys().bytes()).isLessThan(POOL_BYTES);
    }
    assertThat(mostStored).isGreaterThan(200);
    assertThat(deferrals).isPositive();
    var snapshot = new ByteArrayOutputStream();
    CODEC.write(paged.image(), snapshot, level);
    assertThat(CODEC.read(new ByteArrayInputStream(snapshot.toByteArray()), paged))
        .isEqualTo(paged);

    both(new Lease.Revoke(lease));
    List.copyOf(model.jobs().items().keySet()).forEach(it -> both(new Job.Discard(it)));
    loadDue();
    assertThat(paged.stored().queues()).isEmpty();
    while (rows().unwrittenBytes() > 0) {
      write();
    }
    assertThat(journal.getLast().keySet())
        .as("only keys remain")
        .allMatch(it -> it.startsWith("k"));
  }

  private Change<?> enqueue() {
    int number = random.nextInt(1_500);
    var job =
        new Job.Enqueue(
            QUEUES.get(number % 2),
            "job " + number,
            number % 7,
            number % 3 == 0 ? number * 20L : 0,
            2);
    return random.nextBoolean() ? job : Requests.Once.of("key " + number % 1_000, job);
  }

  private Change<?> other(long lease) {
    long any = random.nextLong(model.jobs().last() + 1);
    if (claimed.size() > 8 || (!claimed.isEmpty() && random.nextBoolean())) {
      Job.Taken job = claimed.removeFirst();
      var fail = new Job.Fail(job.job(), job.token(), "no", random.nextInt(3) * 1_000L);
      return random.nextBoolean()
          ? new Job.Complete(job.job(), job.token())
          : new Claims.Return(fail, List.of(Claims.Cause.values()).get(random.nextInt(5)));
    }
    var take = new Job.Take(QUEUES.get(random.nextInt(2)), lease, 3_600_000);
    var lanes = random.nextBoolean() ? List.of(Lane.values()) : List.of(Lane.NEW, Lane.FAILED);
    return switch (random.nextInt(6)) {
      case 0 -> new Job.Discard(any);
      case 1 -> new Job.Revive(any);
      default ->
          new Claims.ClaimMany(new Claims.Claim(take, lanes, 20_000L * random.nextInt(2)), 4);
    };
  }

  /** Repeats a deferred command as a client does, and returns the common reply. */
  private Object both(Change<?> command) {
    var needs = new Needs(command);
    Object reply;
    for (int attempt = 0; ; attempt++) {
      assertThat(attempt).as("attempts at %s", command).isLessThan(200);
      reply = apply(prepared(command, read(needs.rowKeys())));
      if (!(reply instanceof Deferral)) {
        break;
      }
      deferrals++;
      needs.claims.forEach(
          it -> paged.jobStore().readyLoads(it.queue(), it.lanes()).forEach(this::load));
    }
    // A batch of claims also ends where the heap does.
    Change<?> same =
        command instanceof Claims.ClaimMany it && reply instanceof Claims.ClaimedMany(var jobs)
            ? new Claims.ClaimMany(it.claim(), Math.max(1, jobs.size()))
            : command;
    var expected = model.apply(prepared(same, Evidence.NONE), time);
    model = expected.state();
    assertThat(reply).as("the reply to %s", command).isEqualTo(expected.reply());
    return reply;
  }

  private static Prepared prepared(Change<?> command, Evidence evidence) {
    return new Prepared(new Context(0, 30_000, evidence), new Bytes(CODEC.bytes(command)));
  }

  private Object apply(Change<?> command) {
    var step = paged.apply((Change<?>) CODEC.message(CODEC.bytes(command)), time);
    paged = step.state();
    return step.reply();
  }

  private void background() {
    while (rows().unwrittenBytes() > random.nextInt(POOL_BYTES / 8)) {
      write();
    }
    if (!lateLoads.isEmpty() && random.nextInt(10) == 0) {
      apply(lateLoads.remove(random.nextInt(lateLoads.size())));
    }
    if (random.nextInt(10) == 0) {
      time += random.nextInt(1_000);
      paged = paged.pass(time).state();
      model = model.pass(time).state();
      loadDue();
    }
  }

  private void loadDue() {
    for (String queue : QUEUES) {
      for (int loads = 0; dueLoad(queue).isPresent(); loads++) {
        assertThat(loads).isLessThan(200);
        load(dueLoad(queue).orElseThrow());
        while (rows().lagsBehind()) {
          write();
        }
      }
    }
  }

  private Optional<Position> dueLoad(String queue) {
    return paged.jobStore().dueLoad(queue, DATE + time);
  }

  /** Applies a load now, and a copy of it later. */
  private void load(Position position) {
    int version = anyVersion();
    // Sometimes it has read its rows before an earlier job was stored.
    String from = position.from() + (random.nextInt(10) == 0 ? "0" : "");
    var all = journal.get(version).subMap(from, position.index() + Character.MAX_VALUE);
    var keys = all.keySet().stream().limit(1 + random.nextInt(20)).toList();
    var end = all.keySet().stream().skip(keys.size()).findFirst();
    var scan = new Scan(version, position.index(), from, keys, end);
    var jobs = keys.stream().map(it -> StoredQueue.jobKey(StoredQueue.jobOf(it))).toList();
    var load = prepared(new LeaderCommands.LoadJobs(position, scan), read(jobs));
    apply(load);
    lateLoads.add(load);
  }

  private Evidence read(List<String> keys) {
    int version = anyVersion();
    var values = new TreeMap<String, Bytes>();
    keys.forEach(it -> values.put(it, journal.get(version).getOrDefault(it, Bytes.NONE)));
    return new RowStore.Found(version, values).about(keys);
  }

  /** Returns a recent version, which is sometimes too old. */
  private int anyVersion() {
    int lowest = (int) rows().progress().minVersion();
    return random.nextInt(Math.max(0, lowest - 2), journal.size());
  }

  /** Writes a few changes, sometimes as a new writer, or without recording it. */
  private void write() {
    long writer = rows().progress().writer();
    if (writer == 0 || random.nextInt(100) == 0) {
      apply(new RowLog.Open(writer, writer + 1, journal.size() - 1L, POOL_BYTES / 16));
      return;
    }
    var writes = rows().progress().writes();
    long through = writes.isEmpty() ? 0 : writes.getLast().through();
    var version = journal.getLast();
    for (String key : rows().order().tailMap(through, false).values().stream().limit(8).toList()) {
      GroupRows.Change change = rows().changes().get(key);
      version =
          change.value().length() == 0 ? version.minus(key) : version.plus(key, change.value());
      through = change.number();
    }
    journal.add(version);
    if (random.nextInt(20) > 0) {
      apply(new RowLog.Written(writer, journal.size() - 1L, through));
    }
  }

  private GroupRows rows() {
    return paged.stored().rows();
  }
}
