package dev.troupe.coordination.jobs;

import dev.troupe.consensus.replicatedlog.Deferral;
import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.ReplyBudget;
import dev.troupe.coordination.jobs.Claims.Claimed;
import dev.troupe.coordination.jobs.Claims.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Applies the commands about jobs to a {@link JobStore}. It brings a command's job into the heap
 * first, or defers the command if it cannot.
 */
@API(status = API.Status.INTERNAL)
public final class JobCommands {

  private static final int MAX_CLAIMS = 256;

  /** The lanes of one queue that a command takes jobs from. */
  public record Source(String queue, List<Lane> lanes) {}

  private JobCommands() {}

  /** Returns the job that a command needs, if that may be in a row. */
  public static Optional<Long> jobOf(Ask.Change<?> command) {
    return switch (command) {
      case Job.Discard(long job) -> Optional.of(job);
      case Claims.DiscardUnclaimed(long job) -> Optional.of(job);
      case Job.Revive(long job) -> Optional.of(job);
      default -> Optional.empty();
    };
  }

  /** Returns where a command takes jobs from, if it is a claim. */
  public static Optional<Source> sourceOf(Ask.Change<?> command) {
    return switch (command) {
      case Job.Take it -> Optional.of(new Source(it.queue(), List.of(Lane.values())));
      case Claims.Claim it -> Optional.of(new Source(it.take().queue(), it.lanes()));
      case Claims.ClaimMany it -> sourceOf(it.claim());
      default -> Optional.empty();
    };
  }

  /** Applies a command of {@link Job} or {@link Claims}. */
  public static Step<JobStore> apply(
      JobStore before, Ask.Change<?> command, long time, Evidence evidence) {
    Optional<JobStore> complete =
        jobOf(command).map(it -> before.activated(it, evidence)).orElse(Optional.of(before));
    if (complete.isEmpty()
        || sourceOf(command).filter(it -> before.lacksNext(it.queue, it.lanes)).isPresent()) {
      return Step.of(before, Deferral.INSTANCE);
    }
    JobStore store = complete.get();
    return trimmed(
        store,
        switch (command) {
          case Job.Command<?> it -> store.heap().apply(it, time);
          case Claims.Command<?> it -> store.heap().apply(it, time);
          case Claims.ClaimMany it -> claim(store, it, time);
          default -> throw new IllegalArgumentException("not a job command: " + command);
        });
  }

  /** Ends the delays, claims and retentions that are due. */
  public static Step<JobStore> pass(JobStore store, long time) {
    return trimmed(store, store.heap().pass(time));
  }

  /** Returns the step after which these jobs of a queue are in the heap. */
  public static Step<JobStore> afterLoad(JobStore loaded, String queue, long time) {
    Step<Jobs> passed = loaded.heap().pass(time);
    var topics = new ArrayList<>(passed.touched());
    topics.add(Job.topic(queue));
    return trimmed(loaded, passed.touching(topics));
  }

  private static Step<JobStore> trimmed(JobStore store, Step<Jobs> step) {
    int prefix = Job.topic("").length();
    List<String> topics = step.touched().stream().distinct().toList();
    var next =
        new JobStore(step.state(), store.stored(), store.maxBytes())
            .trimmed(topics.stream().map(it -> it.substring(prefix)).toList());
    return new Step<>(next, step.reply(), topics, step.events());
  }

  private static Step<Jobs> claim(JobStore store, Claims.ClaimMany request, long time) {
    Claims.Claim one = request.claim();
    var claimed = new ArrayList<Claimed>();
    var budget = new ReplyBudget();
    Jobs jobs = store.heap();
    while (claimed.size() < Math.min(request.max(), MAX_CLAIMS)
        && !new JobStore(jobs, store.stored(), store.maxBytes())
            .lacksNext(one.take().queue(), one.lanes())) {
      Step<Jobs> step = jobs.apply(one, time);
      var next = (Claimed) step.reply();
      if (next.job().filter(it -> budget.addToPage(it.payload())).isEmpty()) {
        break;
      }
      jobs = step.state();
      claimed.add(next);
      if (next.lane() != Lane.NEW) {
        break;
      }
    }
    return Step.of(jobs, new Claims.ClaimedMany(claimed));
  }

  /** Answers a query that needs no row. */
  public static Optional<?> answer(JobStore store, Ask<?> query) {
    if (query instanceof Claims.CountReady(String queue, var lanes)) {
      return Optional.of(new Job.Work(store.ready(queue, lanes)));
    }
    Optional<?> inHeap = store.heap().answer(query);
    return switch (query) {
      case Claims.GetUsage(String queue) -> Optional.of(store.usage(queue));
      case Job.AwaitWork(String queue) when inHeap.isEmpty() ->
          storedWork(store, queue, List.of(Lane.values()));
      case Claims.Await(String queue, var lanes) when inHeap.isEmpty() ->
          storedWork(store, queue, lanes);
      default -> inHeap;
    };
  }

  private static Optional<Job.Work> storedWork(JobStore store, String queue, List<Lane> lanes) {
    return store.lacksNext(queue, lanes) ? Optional.of(new Job.Work(1)) : Optional.empty();
  }
}
