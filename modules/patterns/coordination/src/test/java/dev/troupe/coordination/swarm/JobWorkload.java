package dev.troupe.coordination.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.Worker;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.pattern.Patterns;

/** Enqueues jobs for failing workers. Each accepted job ends up completed or dead-lettered. */
final class JobWorkload implements Workload {

  private static final String QUEUE = "mails";

  private final Cluster cluster;
  private final MedianClock clock;
  private final Simulation sim;
  private final int jobsPerStep;
  private final Duration workTime;
  private final Set<String> accepted = new TreeSet<>();
  private final Set<String> rejected = new TreeSet<>();
  private final Set<String> done = new TreeSet<>();
  private final Map<String, Long> jobOfPayload = new TreeMap<>();
  private final Set<Long> tokens = new TreeSet<>();
  private boolean unique = true;
  private int sent;

  JobWorkload(Cluster cluster, MedianClock clock) {
    this.clock = clock;
    this.cluster = cluster;
    sim = cluster.simulation();
    boolean backlog = cluster.maxEntries() <= 100 && cluster.swarm().enabled("backlog");
    jobsPerStep = backlog ? 8 : 1;
    workTime = Duration.ofMillis(backlog ? 200 : 1);
    cluster.deploy(
        backlog ? List.of("n1") : Cluster.VOTERS,
        host ->
            Worker.create(
                host.coordination(), QUEUE, job -> host.code().callAsync(() -> work(host, job))));
    sim.always("no job is enqueued twice, and no two attempts share a token", () -> unique);
  }

  private CompletionStage<Boolean> work(Cluster.Host host, Job.Taken job) {
    unique &= tokens.add(job.token());
    unique &= jobOfPayload.computeIfAbsent(job.payload(), payload -> job.job()) == job.job();
    if (job.attempt() > 1) {
      sim.reached("job-retried");
    }
    done.add(job.payload());
    return Patterns.after(
        workTime, host.coordination().system(), () -> CompletableFuture.completedFuture(true));
  }

  @Override
  public void step() {
    for (int i = 0; i < jobsPerStep; i++) {
      String payload = "mail " + ++sent;
      cluster.send(
          cluster.anyNode(),
          new Job.Enqueue(QUEUE, payload, sent % 10, sent % 7 == 0 ? 500 : 0, 3),
          outcome -> {
            if (outcome instanceof Answered) {
              accepted.add(payload);
            } else if (!(outcome instanceof Unknown)) {
              rejected.add(payload);
            }
          });
    }
  }

  @Override
  public void verify(Duration timeout) {
    // A delay that began while most clocks were ahead ends late, by the size of that error.
    if (clock.maxAhead().compareTo(timeout) > 0
        && awaitOnly(Set.of("dead", "delayed"), timeout).stream()
            .anyMatch(job -> job.state().equals("delayed") && job.attempt() == 0)) {
      sim.reached("delayed-by-a-wrong-calendar");
      sim.skip(clock.maxAhead());
    }
    awaitOnly(Set.of("dead"), timeout);
  }

  /** A worker whose member was cut off asks again after a minute. */
  private List<Job.Details> awaitOnly(Set<String> states, Duration timeout) {
    return cluster
        .eventually(
            timeout.multipliedBy(2),
            "the queue drains",
            new Job.Browse(QUEUE, false, 0, 1_000),
            page -> page.jobs().stream().allMatch(job -> states.contains(job.state())))
        .jobs();
  }

  @Override
  public void verifyDurable() {
    var lost = new TreeSet<>(accepted);
    lost.removeAll(done);
    var remaining = cluster.reply(new Job.Browse(QUEUE, false, 0, 1_000));
    remaining.jobs().forEach(job -> lost.remove(job.payload()));
    assertThat(lost).as("accepted jobs that neither ran nor remain").isEmpty();
    assertThat(done.stream().filter(rejected::contains)).as("rejected jobs that ran").isEmpty();
  }
}
