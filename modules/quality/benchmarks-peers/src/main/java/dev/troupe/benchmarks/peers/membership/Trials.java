package dev.troupe.benchmarks.peers.membership;

import dev.troupe.benchmarks.load.Wait;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.benchmarks.results.Results;
import dev.troupe.benchmarks.results.Samples;
import dev.troupe.benchmarks.results.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/** A cluster of one product, and the measurements on it. Times are in seconds. */
final class Trials implements AutoCloseable {

  static final int MEMBERS = 5;
  static final Duration PAUSE = Duration.ofSeconds(5);
  static final Duration UP_BEFORE_KILL = Duration.ofSeconds(10);

  /** A suspicion from the pause may still be confirmed in this time. */
  private static final Duration AFTER_PAUSE = Duration.ofSeconds(3);

  /** The cost per node. */
  record Idle(double kilobytesPerSecond, double cpuPercent) {}

  private final Product product;
  private final List<Member> members = new CopyOnWriteArrayList<>();
  private long completeSince;

  Trials(Product product) {
    this.product = product;
  }

  void start() throws Exception {
    progress("starting %d members", MEMBERS);
    for (int number = 1; number <= MEMBERS; number++) {
      members.add(startMember(number));
    }
    awaitCompleteViews();
    completeSince = System.nanoTime();
  }

  Idle idle(Duration warmUp, Duration time) throws IOException, InterruptedException {
    progress("warming up for %d s, then idle for %d s", warmUp.toSeconds(), time.toSeconds());
    Thread.sleep(warmUp);
    long began = System.nanoTime();
    long bytes = loopbackBytes();
    Duration cpu = cpu();
    Thread.sleep(time);
    double nodeSeconds = MEMBERS * seconds(System.nanoTime() - began);
    var idle =
        new Idle(
            (loopbackBytes() - bytes) / 1e3 / nodeSeconds,
            100 * seconds(cpu().minus(cpu).toNanos()) / nodeSeconds);
    progress("%.2f kB/s and %.1f %% CPU per node", idle.kilobytesPerSecond(), idle.cpuPercent());
    return idle;
  }

  /** The members publish in turn. A time begins with the publisher's own report. */
  Samples publish(int trials) throws Exception {
    var times = new ArrayList<Double>();
    for (int trial = 0; trial < trials; trial++) {
      Member publisher = members.get(trial % MEMBERS);
      sleepAtRandom(Duration.ofMillis(400));
      long asked = System.nanoTime();
      product.publish(publisher, trial);
      long published =
          Wait.forValue(
              "the value is published",
              () -> publisher.firstReport(Change.UPDATED, publisher, asked));
      times.add(seconds(awaitReportsOfOthers(Change.UPDATED, publisher, asked) - published));
    }
    var samples = new Samples(times);
    progress("a value reaches all in %s s", samples.format("%.3f"));
    return samples;
  }

  /** Pauses the members in turn, and returns in how many trials another member removed one. */
  int pause(int trials) throws Exception {
    int removals = 0;
    for (int trial = 0; trial < trials; trial++) {
      Member paused = members.get(trial % MEMBERS);
      sleepAtRandom(Duration.ofSeconds(1));
      long began = System.nanoTime();
      paused.signal("STOP");
      Thread.sleep(PAUSE);
      paused.signal("CONT");
      Thread.sleep(AFTER_PAUSE);
      boolean isRemoved =
          members.stream().anyMatch(it -> it.firstReport(Change.FAILED, paused, began).isPresent());
      removals += isRemoved ? 1 : 0;
      progress("pause %d of %d: %s", trial + 1, trials, isRemoved ? "removed" : "not removed");
      awaitCompleteViews();
    }
    return removals;
  }

  /** Kills the members in turn, except the one through which they join. Call it last. */
  Samples kill(int trials) throws Exception {
    var times = new ArrayList<Double>();
    for (int trial = 0; trial < trials; trial++) {
      int index = MEMBERS - 1 - trial % (MEMBERS - 1);
      Member victim = members.get(index);
      Thread.sleep(UP_BEFORE_KILL.minusNanos(System.nanoTime() - completeSince));
      sleepAtRandom(Duration.ofSeconds(1));
      awaitCompleteViews();
      long killed = System.nanoTime();
      victim.close();
      times.add(seconds(awaitReportsOfOthers(Change.FAILED, victim, killed) - killed));
      progress("kill %d of %d: failed for all after %.2f s", trial + 1, trials, times.getLast());
      if (trial + 1 < trials) {
        members.set(index, startMember(index + 1));
        awaitCompleteViews();
        completeSince = System.nanoTime();
      }
    }
    return new Samples(times);
  }

  private Member startMember(int number) throws IOException {
    return Member.observe(ApplicationJvm.host(number), product.start(number));
  }

  private void awaitCompleteViews() throws Exception {
    Wait.until(
        "all members see each other",
        () -> members.stream().mapToInt(Member::viewSize).sum() == MEMBERS * MEMBERS);
  }

  /** Returns the {@code nanoTime} at which the last of the other members reported the change. */
  private long awaitReportsOfOthers(Change change, Member subject, long since) throws Exception {
    return Wait.forValue(
        "all members report %s as %s".formatted(subject.name(), change),
        () -> {
          var reports =
              members.stream()
                  .filter(it -> !it.equals(subject))
                  .flatMap(it -> it.firstReport(change, subject, since).stream())
                  .toList();
          return reports.size() < MEMBERS - 1
              ? Optional.empty()
              : reports.stream().max(Comparator.naturalOrder());
        });
  }

  /** Keeps the trials from being in step with the product's timers. */
  private static void sleepAtRandom(Duration limit) throws InterruptedException {
    Thread.sleep(ThreadLocalRandom.current().nextLong(limit.toMillis()));
  }

  private Duration cpu() {
    return Usage.cpu(members.stream().map(it -> it.process().toHandle()));
  }

  /** Counts each packet once, with its headers. */
  private static long loopbackBytes() throws IOException {
    return Long.parseLong(
        Files.readString(Path.of("/sys/class/net/lo/statistics/tx_bytes")).strip());
  }

  private static double seconds(long nanos) {
    return nanos / 1e9;
  }

  private void progress(String pattern, Object... values) {
    System.err.println(product.name() + ": " + Results.format(pattern, values));
  }

  @Override
  public void close() {
    members.forEach(Member::close);
  }
}
