package dev.troupe.scenarios.coordination;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Clients that enqueue jobs, and one worker per node that processes them. Some workers crash. */
final class WorkingClients extends FixedRateClients {

  WorkingClients(ClientContext context) {
    super(context, new Workers(context));
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    return caller -> {
      var payload = object().put("payload", caller.label());
      caller.ask(
          "enqueue",
          payload,
          Question.post("enqueue", "/jobs/mail?attempts=1000", payload),
          enqueued -> caller.ok());
    };
  }

  /** The workers continue until the queue is empty. */
  private static final class Workers implements Clients {

    private static final Duration WORK = Duration.ofMillis(50);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final ClientContext context;
    private final SplittableRandom random;
    private final int deaths;
    private final List<Caller> workers;
    private boolean finishing;
    private boolean done;

    Workers(ClientContext context) {
      this.context = context;
      this.random = new SplittableRandom(~context.seed());
      this.deaths = context.workload().count(Coordinating.DEATHS, 10);
      this.workers =
          Caller.spread(context, context.world().nodes().size(), context.world().nodes());
    }

    @Override
    public void begin() {
      context.faults().begin();
      workers.forEach(this::lease);
    }

    @Override
    public void finish() {
      finishing = true;
    }

    @Override
    public boolean settled() {
      return done;
    }

    @Override
    public void giveUp() {
      done = true;
    }

    /** A worker's lease is its time limit for a job. */
    private void lease(Caller worker) {
      if (settled()) {
        return;
      }
      worker.ask(
          LockingClients.leaseRequest("worker", Duration.ofSeconds(3)),
          reply -> orLater(worker, reply.found()),
          granted -> {
            worker.ok();
            take(worker, granted.path("lease").asLong());
          });
    }

    /** Without a response, the worker starts again after a pause. */
    private Optional<JsonNode> orLater(Caller worker, Optional<JsonNode> response) {
      if (response.isEmpty()) {
        context.world().after(PAUSE, () -> lease(worker));
      }
      return response;
    }

    private void take(Caller worker, long lease) {
      worker.ask(
          Question.post("take", "/jobs/mail/attempts?timeout=3s&lease=" + lease),
          reply -> {
            if (reply.with(404, 409).isPresent() && finishing) {
              context.world().after(PAUSE, () -> checkDrained(worker));
              return reply.found();
            }
            return orLater(worker, reply.found());
          },
          job -> {
            worker.ok();
            if (random.nextInt(deaths) == 0) {
              worker.rest(PAUSE, () -> lease(worker)); // another worker replaces it
            } else {
              worker.rest(WORK, () -> complete(worker, job));
            }
          });
    }

    private void complete(Caller worker, JsonNode job) {
      String path =
          "/attempts/%s?job=%s".formatted(job.path("token").asText(), job.path("job").asText());
      worker.ask(
          "complete",
          object().put("payload", job.path("payload").asText()),
          Question.delete("complete", path),
          reply -> orLater(worker, reply.found()),
          completed -> {
            worker.ok();
            lease(worker);
          });
    }

    /** No job is available: either all are done, or the rest belong to crashed workers. */
    private void checkDrained(Caller worker) {
      worker.ask(
          Question.get("drain", "/jobs/mail?limit=1"),
          reply -> orLater(worker, reply.found().filter(page -> page.path("jobs").isEmpty())),
          page -> {
            worker.ok();
            done = true;
          });
    }
  }
}
