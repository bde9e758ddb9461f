package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.SMALL_HEAP;
import static dev.troupe.starter.jobs.Mailer.WORKERS;
import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.coordination.Requests;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Latency;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs and idempotency keys that are in the journal's rows. The heap takes 400 jobs at most. */
@Tag("slow")
@Tag("sweep")
class StoredJobsTest {

  @TempDir private Path folder;

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  @Test
  void backlogIsListedAndThenRunsByPriorityAndAge() {
    try (var app = new Mailer(1, 1, SMALL_HEAP)) {
      var ids = app.each(0, 1_500, (system, it) -> mails(system).withPriority(it % 3).enqueue(it));

      assertThat(app.list(false)).map(Job.Details::job).isEqualTo(ids.stream().sorted().toList());
      assertThat(app.ask(new Requests.ListQueues("", 10)).queues())
          .map(Requests.QueueSummary::jobs)
          .containsExactly(1_500L);
      app.sim.node("n1").call("work", it -> app.work(mails(it)));
      app.awaitSent(1_500);
      var order = Comparator.<Integer>comparingInt(it -> -(it % 3)).thenComparing(ids::get);
      assertThat(app.sent).isEqualTo(range(0, 1_500).stream().sorted(order).toList());
      app.sim.runFor(ofSeconds(1));
      assertThat(app.list(false)).isEmpty();
    }
  }

  @Test
  void protocolTakesDiscardsAndFindsJobsInRows() {
    try (var app = new Mailer(1, 1, SMALL_HEAP)) {
      var ids = app.enqueue(0, 800, ZERO);
      long lease = app.ask(new Lease.Grant("worker", 600_000)).lease();

      assertThat(app.ask(new Requests.FindJob(ids.get(300))).queue()).contains("mails");
      assertThat(app.ask(new Job.Revive(ids.get(301)))).isEqualTo(new Job.Lost());
      assertThat(app.ask(new Job.Discard(ids.get(300)))).isEqualTo(new Job.Done());
      assertThat(app.ask(new Job.Discard(ids.get(300)))).isEqualTo(new Job.Lost());
      for (int left = 799; left > 0; left--) {
        var job = (Job.Taken) app.ask(new Job.Take("mails", lease, 600_000));
        app.ask(new Job.Complete(job.job(), job.token()));
      }
      assertThat(app.ask(new Job.Take("mails", lease, 1))).isEqualTo(new Job.Empty());
    }
  }

  @Test
  void delayedJobsBlockNoOtherAndEachStartsOnTime() {
    try (var app = new Mailer(1, 1, SMALL_HEAP + WORKERS)) {
      app.enqueue(1_000, 2_000, ofDays(30));
      var start = app.sim.node("n1").wall().now().plusSeconds(60);
      app.each(
          1,
          600,
          (system, it) -> mails(system).withDueTime(start.plusMillis(50L * it)).enqueue(it));
      app.enqueue(0, 1, ZERO);
      app.sim.runFor(ofSeconds(1));
      assertThat(app.sent).containsExactly(0);

      for (int mail : List.of(1, 300, 599)) {
        app.sim.eventually(ofMinutes(2), "mail " + mail, () -> app.sent.contains(mail));
        assertThat(app.sim.node("n1").wall().now())
            .isBetween(start.plusMillis(50L * mail), start.plusMillis(50L * mail + 300));
      }
      app.restartAfter(ofDays(31), "");
      app.awaitSent(1_600);
      assertThat(app.sent).hasSize(1_600).doesNotHaveDuplicates();
    }
  }

  @Test
  void enqueuesThatWaitForAFullDiskStayOutOfTheLog() {
    try (var app = new Mailer(1, 1, SMALL_HEAP)) {
      app.enqueue(0, 200, ZERO);
      app.restartAfter(ZERO, "troupe.cluster-journal.reserve = 1000TiB");
      Supplier<List<Boolean>> accepted =
          () ->
              app.each(
                  0,
                  64,
                  (system, it) ->
                      mails(system).enqueue(it).handle((id, failure) -> failure == null));
      assertThat(Stream.generate(accepted).limit(100).anyMatch(it -> it.contains(false))).isTrue();
      long before = app.entries();

      assertThat(accepted.get()).containsOnly(false);
      assertThat(app.entries() - before).isLessThan(64);
    }
  }

  @Test
  void deadLettersAreListedRetriedAndExpire() {
    try (var app = new Mailer(1, 1, SMALL_HEAP + WORKERS)) {
      app.enqueue(-800, 0, ZERO);
      app.sim.runFor(ofSeconds(5));
      assertThat(app.list(true)).hasSize(800);

      assertThat(app.<Integer>await(it -> mails(it).deadLetterQueue().retryAll())).isEqualTo(800);
      app.sim.runFor(ofSeconds(5));
      // An outage of more than a day would start the retention again.
      for (int hours = 0; hours < 14 * 24; hours += 23) {
        assertThat(app.ask(new Claims.GetUsage("mails")).deadLetters()).isEqualTo(800);
        app.restartAfter(ofHours(23), "");
        app.sim.runFor(ofSeconds(10));
      }
      assertThat(app.ask(new Requests.ListQueues("", 10)).queues()).isEmpty();
    }
  }

  @Test
  void deadLettersInRowsOutlastALeapOfTheCalendar() {
    try (var app = new Mailer(1, 1, SMALL_HEAP + WORKERS)) {
      app.enqueue(-800, 0, ZERO);
      app.sim.runFor(ofSeconds(5));

      app.restartAfter(ofDays(15), "");
      app.sim.runFor(ofSeconds(30));
      assertThat(app.list(true)).hasSize(800);
    }
  }

  @Test
  void keysLastForTheirTtlAtAnyRateAndThenExpire() {
    try (var app = new Mailer(1, 1, SMALL_HEAP + WORKERS + "troupe.idempotency-ttl = 15m")) {
      var ids = app.enqueue(0, 2_000, ZERO);
      app.sim.runFor(ofMinutes(14));

      assertThat(app.enqueue(0, 2_000, ZERO)).isEqualTo(ids);
      assertThatThrownBy(() -> app.await(it -> mails(it).enqueue("k5", 6)))
          .hasCauseInstanceOf(RejectedException.class);
      assertThat(app.sent).hasSize(2_000);
      app.sim.runFor(ofMinutes(2));
      assertThat(app.enqueue(0, 100, ZERO)).doesNotContainAnyElementsOf(ids);
    }
  }

  @Test
  void jobsOfAnEarlierFeatureLevelMoveToRowsAndKeepTheirDelay() {
    String level = "troupe.replicated-log.max-feature-level = ";
    try (var app = new Mailer(1, 1, SMALL_HEAP + level + 3)) {
      var ids = app.enqueue(0, 300, ofHours(2));
      assertThatThrownBy(() -> app.enqueue(300, 500, ofHours(2))).hasMessageContaining("is full");
      int accepted = app.list(false).size();

      app.restartAfter(ofSeconds(1), WORKERS + level + 4);
      assertThat(app.enqueue(0, 300, ofHours(2))).isEqualTo(ids);
      app.enqueue(1_000, 2_000, ofDays(1));
      app.restartAfter(ofMinutes(115), "");
      assertThat(app.sent).isEmpty();
      app.restartAfter(ofMinutes(6), "");
      app.sim.runFor(ofSeconds(5));
      assertThat(app.sent).hasSize(accepted).doesNotHaveDuplicates();
    }
  }

  @Test
  void enqueuesThatWaitForAFullJournalDelayNoOtherChange() {
    try (var app = new Mailer(1, 1, SMALL_HEAP + WORKERS)) {
      app.enqueue(10_000, 10_600, ofSeconds(20));
      var node = app.sim.node("n1");
      var normal = node.disk().settings();
      node.disk().settings(normal.withCapacity(node.disk().usedBytes() + (100 << 20)));
      app.sim.runFor(ofSeconds(12));

      for (int round = 0; round < 20; round++) {
        var keys = range(100 * round, 100 * round + 100);
        node.call("enqueue", it -> keys.forEach(key -> mails(it).enqueue("x" + key, key)));
        var before = app.sim.runFor(ofSeconds(1)).time();
        app.await(it -> CoordinationService.get(it).keys(String.class).put("key", "value"));
        assertThat(app.sim.time().minus(before)).isLessThan(ofMillis(500));
      }
      assertThatThrownBy(() -> app.enqueue(5_000, 5_001, ZERO))
          .hasCauseInstanceOf(UnavailableException.class);

      node.disk().settings(normal);
      app.sim.runFor(ofSeconds(30));
      assertThat(app.sent).containsAll(range(10_000, 10_600)).doesNotHaveDuplicates();
    }
  }

  @Test
  void dueJobsOfOneQueueDoNotWaitForThoseOfOthers() {
    try (var app = new Mailer(1, 1, SMALL_HEAP)) {
      var due = app.sim.node("n1").wall().now().plusSeconds(60);
      BiFunction<ActorSystem<?>, String, JobQueue<Integer>> queue =
          (system, name) -> CoordinationService.get(system).jobQueue(name, Integer.class);
      app.each(
          0,
          3_000,
          (system, it) -> queue.apply(system, "q" + it % 10).withDueTime(due).enqueue(it));
      app.await(it -> queue.apply(it, "urgent").withDueTime(due).enqueue(1));
      app.sim.node("n1").call("work", it -> app.work(queue.apply(it, "urgent")));

      app.awaitSent(1);
      assertThat(app.sim.node("n1").wall().now()).isBetween(due, due.plusMillis(300));
    }
  }

  @Test
  void keysAreFoundOnASlowDisk() {
    try (var app = new Mailer(1, 1, SMALL_HEAP)) {
      var ids = app.enqueue(0, 1_000, ofHours(1));
      app.await(it -> JournalAdmin.get(it).compact());
      var disk = app.sim.node("n1").disk();
      DiskSettings fast = disk.settings();
      var slowRead = Latency.fixed(ofMillis(10));
      disk.settings(new DiskSettings(fast.write(), fast.force(), slowRead, fast.capacityBytes()));

      assertThat(app.enqueue(0, 200, ofHours(1))).isEqualTo(ids.subList(0, 200));
    }
  }

  @Test
  void backupIncludesJobsAndKeys() {
    Path backup = folder.resolve("backup.gz");
    List<Long> ids;
    try (var app = new Mailer(1, 1, SMALL_HEAP)) {
      ids = app.enqueue(0, 1_000, ZERO);
      app.await(it -> JournalAdmin.get(it).backup(backup));
    }
    String restore = "troupe.cluster-journal.restore-from = \"%s\"".formatted(backup);
    try (var app = new Mailer(2, 1, SMALL_HEAP + WORKERS + restore)) {
      app.awaitSent(1_000);
      assertThat(app.enqueue(0, 1_000, ZERO)).isEqualTo(ids);
      assertThat(app.sent).containsExactlyInAnyOrderElementsOf(range(0, 1_000));
    }
  }

  @Test
  void forcedNewClusterKeepsWhatItsSurvivorHad() {
    try (var app = new Mailer(1, 3, SMALL_HEAP)) {
      var ids = app.enqueue(0, 800, ZERO);
      app.sim.runFor(ofSeconds(1)).node("n1").crash();
      app.sim.node("n2").call("more", it -> range(800, 900).forEach(mails(it)::enqueue));
      app.sim.runFor(ofSeconds(5));
      for (String name : List.of("n2", "n3")) {
        app.sim.node(name).crash();
        app.sim.node(name).disk().replace();
      }
      app.sim.nodes().forEach(SimulatedNode::restart);
      app.awaitCluster();

      app.await(it -> JournalAdmin.get(it).forceNewCluster(List.of("n2", "n3"), false));
      assertThat(app.enqueue(0, 1_000, ZERO)).startsWith(ids.toArray(Long[]::new));
      app.sim.node("n1").call("work", it -> app.work(mails(it).withConcurrency(8)));
      app.awaitSent(1_000);
      assertThat(app.sent).containsExactlyInAnyOrderElementsOf(range(0, 1_000));
    }
  }

  /** A crash may repeat a job that was running, but a key must yield one job, and none be lost. */
  @SimulationTest(seeds = 1)
  void everyKeyYieldsOneJobThatRunsWhileNodesCrash(long seed) {
    var random = new Random(seed);
    try (var app = new Mailer(seed, 3, SMALL_HEAP + WORKERS)) {
      for (int round = 0; round < 3; round++) {
        var victim = app.sim.node("n" + random.nextInt(2, 4));
        app.sim.after(
            ofMillis(random.nextInt(150)),
            () -> {
              victim.crash();
              victim.restart();
            });
        var ids = enqueueUntilAnswered(app, 300 * round, 300 * round + 300);
        assertThat(enqueueUntilAnswered(app, 300 * round, 300 * round + 300)).isEqualTo(ids);
        assertThat(ids).doesNotHaveDuplicates();
        app.sim.runFor(ofMillis(200 + random.nextInt(3_000)));
        if (random.nextInt(3) == 0) {
          app.restartAfter(ofSeconds(random.nextInt(20)), "");
        }
        app.awaitCluster();
      }
      app.sim.eventually(ofMinutes(2), "all mails", () -> Set.copyOf(app.sent).size() == 900);
      app.sim.runFor(ofSeconds(35));
      assertThat(app.list(false)).isEmpty();
      assertThat(app.sent).hasSizeLessThanOrEqualTo(900 + 3 * (8 + 24));
    }
  }

  private static List<Long> enqueueUntilAnswered(Mailer app, int from, int to) {
    return app.each(
        from,
        to,
        (system, it) ->
            Patterns.retry(
                () -> mails(system).withDelay(ofSeconds(it % 5 * 3L)).enqueue("k" + it, it),
                10,
                ofSeconds(1),
                system));
  }
}
