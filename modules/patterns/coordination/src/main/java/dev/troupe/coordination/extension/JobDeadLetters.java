package dev.troupe.coordination.extension;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.consensus.extension.Stages;
import dev.troupe.consensus.state.Ask;
import dev.troupe.coordination.Requests;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.calendar.LateRetries;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.LongFunction;

/** The dead letters of one job queue, in the order of their job ids. */
record JobDeadLetters(
    CoordinationService service, String queue, Optional<Duration> retention, boolean isConfirmed)
    implements DeadLetters {
  private static final int PAGE_SIZE = 500;
  private static final int MAX_PAYLOAD_LENGTH = 1_000;

  @Override
  public CompletionStage<List<Entry>> list(int max) {
    return Stages.call(() -> list(0, Math.max(0, max), new ArrayList<>()));
  }

  @Override
  public CompletionStage<List<Entry>> listAfter(String id, int max) {
    return id.matches("\\d{1,18}")
        ? Stages.call(() -> list(Long.parseLong(id), Math.max(0, max), new ArrayList<>()))
        : CompletableFuture.failedStage(
            RejectedException.byTroupe("'%s' is not the number of a job".formatted(id)));
  }

  private CompletionStage<List<Entry>> list(long after, int max, List<Entry> found) {
    return page(after, max - found.size())
        .thenCompose(
            page -> {
              page.jobs().stream().map(JobDeadLetters::entry).forEach(found::add);
              return page.more() && found.size() < max
                  ? list(page.jobs().getLast().job(), max, found)
                  : completedStage(List.copyOf(found));
            });
  }

  private static Entry entry(Job.Details job) {
    return new Entry(
        Long.toString(job.job()),
        Texts.cut(job.payload(), MAX_PAYLOAD_LENGTH),
        job.why(),
        job.attempt());
  }

  @Override
  public CompletionStage<Boolean> retry(String id) {
    return change(id, job -> checkAge(job).thenApply(any -> new Job.Revive(job)));
  }

  @Override
  public DeadLetters confirmed() {
    return new JobDeadLetters(service, queue, retention, true);
  }

  private CompletionStage<?> checkAge(long job) {
    if (isConfirmed) {
      return completedStage(job);
    }
    var retries = LateRetries.of(service.protocol().system(), service.protocol().node());
    return service
        .ask(new Requests.FindJob(job))
        .thenAccept(found -> found.deadLetter().ifPresent(it -> it.check(job, retries)));
  }

  private CompletionStage<?> checkAgesFrom(Job.Page page) {
    var checked =
        CompletableFuture.allOf(
            page.jobs().stream()
                .map(it -> checkAge(it.job()).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    return page.more() && !isConfirmed
        ? checked
            .thenCompose(any -> page(page.jobs().getLast().job(), PAGE_SIZE))
            .thenCompose(this::checkAgesFrom)
        : checked;
  }

  @Override
  public CompletionStage<Boolean> drop(String id) {
    return change(id, job -> completedStage(new Job.Discard(job)));
  }

  /** The commands take any job, so this first checks that it is a dead letter of this queue. */
  private CompletionStage<Boolean> change(
      String id, LongFunction<CompletionStage<Ask<Job.Reply>>> command) {
    long job = id != null && id.matches("\\d{1,18}") ? Long.parseLong(id) : 0;
    return Stages.cancellable(
        call ->
            page(job - 1, 1)
                .thenCompose(
                    page ->
                        page.jobs().stream().anyMatch(it -> it.job() == job)
                            ? command
                                .apply(job)
                                .thenCompose(it -> service.ask(it, call))
                                .thenApply(Job.Done.class::isInstance)
                            : completedStage(false)));
  }

  @Override
  public CompletionStage<Integer> retryAll() {
    return Stages.cancellable(
        call ->
            page(0, PAGE_SIZE)
                .thenCompose(first -> checkAgesFrom(first).thenApply(any -> first))
                .thenCompose(first -> Stages.work(() -> retryFrom(first, call))));
  }

  private CompletionStage<Integer> retryFrom(Job.Page page, Future<?> call) {
    var redriven =
        page.jobs().stream()
            .map(
                it ->
                    service
                        .ask(new Job.Revive(it.job()), call)
                        .thenApply(reply -> reply instanceof Job.Done ? 1 : 0))
            .reduce(completedStage(0), (sum, one) -> sum.thenCombine(one, Integer::sum));
    return page.more()
        ? redriven
            .thenCompose(count -> page(page.jobs().getLast().job(), PAGE_SIZE))
            .thenCompose(next -> retryFrom(next, call))
            .thenCombine(redriven, Integer::sum)
        : redriven;
  }

  private CompletionStage<Job.Page> page(long after, int max) {
    return service.ask(new Job.Browse(queue, true, after, Math.min(max, PAGE_SIZE)));
  }
}
