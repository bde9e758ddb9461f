package com.example.market;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;

import com.example.market.Downstream.Site;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;

/** Job queues, with a worker on every node. */
final class Jobs extends Part<CoordinationService> {
  private static final String QUEUE = "labels";
  private static final String NEW_QUEUE = "surveys";

  private final Calls enqueues = new Calls(run, "enqueue");
  private final Map<Long, Duration> due = new TreeMap<>();
  private final Map<Long, Long> tokens = new TreeMap<>();
  private final Set<Long> done = new TreeSet<>();
  private final Set<Long> foundIdleWorkers = new TreeSet<>();
  private final Backlog backlog = new Backlog(this);

  Jobs(Run run) {
    super(run, "jobs");
  }

  @Override
  CoordinationService start(Instance node) {
    for (String queue : queues(node)) {
      var jobs =
          node.coordination()
              .jobQueue(queue, node.code().orderType())
              .withConcurrency(2)
              .withTimeout(ofMinutes(1));
      if (node.blocks()) {
        jobs.handle(attempt -> work(node, attempt).toCompletableFuture().join());
      } else {
        jobs.process((attempt, claim) -> work(node, attempt));
      }
    }
    if (Backlog.isIn(run)) {
      Backlog.schedule(node.coordination());
    }
    return node.coordination();
  }

  private static List<String> queues(Instance node) {
    return node.has(Feature.NEW_JOB_QUEUE) ? List.of(QUEUE, NEW_QUEUE) : List.of(QUEUE);
  }

  private CompletionStage<Done> work(
      Instance node, JobQueue.Attempt<? extends Code.Identified> attempt) {
    long id = attempt.payload().id();
    if (run.isUndisturbed()) {
      long before = Objects.requireNonNullElse(tokens.put(id, attempt.token()), 0L);
      require(
          Promise.TOKENS_RISE,
          attempt.token() > before && attempt.number() > 0,
          "%s after token %d",
          attempt,
          before);
      require(
          Promise.REQUESTS_TAKE_EFFECT,
          due.get(id).minus(run.sim.time()).toMillis() <= 1,
          "%d started before its delay",
          id);
    }
    requirePrompt(id, due.get(id));
    if (Backlog.isIn(run)) {
      Backlog.enqueue(node.coordination(), "after-" + id);
    }
    if (foundIdleWorkers.remove(id) && run.isIn(Feature.CALM)) {
      Duration wait = run.sim.time().minus(due.get(id));
      require(
          Promise.GOOD_WORK_IS_PROMPT,
          wait.toMillis() < 500,
          "idle workers started %d after %s",
          id,
          wait);
    }
    return run.downstream.call(
        node,
        Site.JOB,
        id,
        ofMillis(400),
        () ->
            require(
                Promise.APPLIED_ONCE,
                done.add(id) || run.excusesRepetition(),
                "%d was completed twice",
                id));
  }

  @Override
  void request(Instance node, CoordinationService service, long id) {
    enqueue(node, node.code(), id);
  }

  private <O extends Code.Identified> void enqueue(Instance node, Code<O, ?, ?> code, long id) {
    var queue =
        node.coordination()
            .jobQueue(id % 3 == 0 ? queues(node).getLast() : QUEUE, code.orderType());
    Duration delay = ofSeconds(id % 5 == 0 ? 2 : 0);
    foundIdleWorkers.clear(); // This job may overtake the previous one.
    if (delay.isPositive()) {
      queue =
          queue
              .withDelay(delay)
              .withPriority(9)
              .withRetry(RetryPolicy.DEFAULT)
              .withMaxAttempts(5_000);
    } else if (done.containsAll(due.keySet())) {
      foundIdleWorkers.add(id);
    }
    due.put(id, run.sim.time().plus(delay));
    O order = code.order(id, run.padding());
    if (id % 4 == 0 && !run.has(Feature.AGING)) { // whose periods are shorter than a key's TTL
      var same = queue;
      var first = same.enqueue("order-" + id, order);
      enqueues.track(node, id, first);
      first.thenRun(() -> same.enqueue("order-" + id, order));
    } else {
      enqueues.track(node, id, queue.enqueue(order));
    }
  }

  /**
   * After a rollback, the jobs of the new queue and those with new data wait for the next deploy.
   */
  @Override
  void audit() {
    for (String queue : queues(run.instances.get("n1"))) {
      run.await(Promise.WORK_ENDS, name, () -> redrive(queue));
    }
    var effects = new TreeSet<>(done);
    Stream.of(QUEUE, NEW_QUEUE)
        .flatMap(queue -> list(queue).stream())
        .forEach(job -> effects.add(idOf(job)));
    enqueues.compareWith(effects);
    if (Backlog.isIn(run)) {
      backlog.audit();
    }
    if (run.isIn(Feature.CALM)) {
      checkPriorities();
    }
  }

  private void checkPriorities() {
    for (int priority : List.of(1, 9, 5)) {
      ask(it -> it.jobQueue("ranked", Integer.class).withPriority(priority).enqueue(priority));
    }
    var order = new ArrayList<Integer>();
    var worker =
        ask(
            it ->
                completedStage(
                    it.jobQueue("ranked", Integer.class)
                        .process(job -> completedStage(order.add(job.payload())))));
    run.await(Promise.WORK_ENDS, name, () -> list("ranked"));
    ask(it -> completedStage(worker.cancel()));
    require(
        Promise.REQUESTS_TAKE_EFFECT,
        order.equals(List.of(9, 5, 1)),
        "the priorities ran as %s",
        order);
  }

  private List<Job.Details> redrive(String queue) {
    var jobs = list(queue);
    for (Job.Details job : jobs) {
      if (job.state().equals("dead")) {
        require(
            Promise.GOOD_WORK_SUCCEEDS,
            run.downstream.wasPoisoned(idOf(job)) || run.excusesFailure(),
            "%d is dead-lettered: %s",
            idOf(job),
            job.why());
        ask(
            it ->
                it.jobQueue(queue, String.class)
                    .deadLetterQueue()
                    .confirmed()
                    .retry("" + job.job()));
      }
    }
    return jobs.stream().filter(this::isReadable).toList();
  }

  boolean needNewerRelease() {
    return Stream.of(QUEUE, NEW_QUEUE)
        .flatMap(it -> list(it).stream())
        .anyMatch(it -> !isReadable(it));
  }

  private boolean isReadable(Job.Details job) {
    Class<?> type = run.instances.get("n1").code().orderType();
    return ask(
        it ->
            completedStage(job.payload())
                .thenApply(JsonValues.of(it.protocol().system(), type)::readOfAnyBuild)
                .handle((order, failure) -> failure == null));
  }

  private static long idOf(Job.Details job) {
    return Long.parseLong(job.payload().replaceAll(".*\"id\":(\\d+).*", "$1"));
  }

  private List<Job.Details> list(String queue) {
    return ask(it -> it.ask(new Job.Browse(queue, false, 0, 100))).jobs();
  }

  /** Returns whether a queue without workers accepts a job of this size. */
  boolean accepts(String queue, int bytes) {
    return accepts("n1", queue, bytes);
  }

  boolean accepts(String node, String queue, int bytes) {
    return ask(
        node,
        it ->
            it.jobQueue(queue, String.class)
                .enqueue("x".repeat(bytes))
                .handle((job, failure) -> failure == null));
  }

  void discardAll(String queue) {
    for (var jobs = list(queue); !jobs.isEmpty(); jobs = list(queue)) {
      jobs.forEach(job -> ask(it -> it.jobQueue(queue, String.class).discard(job.job())));
    }
  }
}
