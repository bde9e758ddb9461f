package dev.troupe.node.endpoints;

import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.Requests;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.ratelimit.Limit;
import dev.troupe.coordination.ratelimit.RateLimiter;
import dev.troupe.core.node.NodeContext;
import dev.troupe.node.StoreRole;
import dev.troupe.node.api.Answer;
import dev.troupe.node.api.Asked;
import dev.troupe.node.api.BadRequest;
import dev.troupe.node.api.Endpoint;
import dev.troupe.node.api.Endpoints.BodyLimit;
import dev.troupe.node.endpoints.CoordinationForms.Claim;
import dev.troupe.node.endpoints.CoordinationForms.Failure;
import dev.troupe.node.endpoints.CoordinationForms.NewLease;
import dev.troupe.node.endpoints.CoordinationForms.Payload;
import dev.troupe.node.endpoints.CoordinationForms.Writes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The endpoints for leases, locks, keys, jobs and rate limits. A response has the fields of the
 * protocol's reply, with status 409 if the reply is negative.
 *
 * <p>Commands are deduplicated by their idempotency key, except for renewals and extensions: their
 * sender counts the TTL from the retry, so they must take effect again.
 */
public final class CoordinationEndpoints {

  /** How long a job is claimed if the request does not say. */
  private static final Duration CLAIM_TIME = Duration.ofSeconds(30);

  static final List<Endpoint<CoordinationEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.deduplicated(
              Endpoint.post(
                  "/leases",
                  NewLease.class,
                  (desk, asked, form) ->
                      desk.group.change(asked, new Lease.Grant(form.owner(), form.ttl())))),
          Endpoint.get(
              "/leases?after=0&limit=100",
              (desk, asked) -> desk.group.ask(new Lease.Browse(after(asked), limit(asked)))),
          Endpoint.idempotent(
              Endpoint.post(
                  "/leases/{lease}/renewal",
                  (desk, asked) ->
                      desk.group.ask(new Lease.Renew(List.of(asked.number("lease")))))),
          Endpoint.deduplicated(
              Endpoint.delete(
                  "/leases/{lease}",
                  (desk, asked) ->
                      desk.group.change(asked, new Lease.Revoke(asked.number("lease"))))),
          Endpoint.get(
              "/locks/{name}?after=0&limit=100",
              (desk, asked) ->
                  desk.look(new Lock.Browse(asked.part("name"), after(asked), limit(asked)))),
          Endpoint.deduplicated(
              Endpoint.put(
                  "/locks/{name}?wait=5s&permits=1&delay=0s&stay=false&ticket=7&reentrant=true",
                  Claim.class,
                  (desk, asked, form) -> new LockAcquisition(desk.group, asked, form).run())),
          Endpoint.deduplicated(
              Endpoint.delete(
                  "/locks/{name}?lease=1",
                  (desk, asked) ->
                      desk.group.change(
                          asked, new Lock.Release(asked.part("name"), positive(asked, "lease"))))),
          Endpoint.get(
              "/keys?prefix=app/&after=app/b&limit=100",
              (desk, asked) ->
                  desk.group.ask(
                      new Key.Browse(
                          asked.query("prefix").orElse(""),
                          asked.query("after").orElse(""),
                          limit(asked)))),
          Endpoint.get(
              "/keys/{key}", (desk, asked) -> desk.group.ask(new Key.Get(asked.part("key")))),
          Endpoint.deduplicated(
              Endpoint.post("/keys", Writes.class, (desk, asked, form) -> desk.write(asked, form))),
          Endpoint.get(
              "/changes?prefix=app/&after=0&limit=100",
              (desk, asked) ->
                  desk.changes(
                      new Key.Watch(asked.query("prefix").orElse(""), after(asked), limit(asked)))),
          Endpoint.deduplicated(
              Endpoint.post(
                  "/jobs/{queue}?priority=5&delay=0s&attempts=3",
                  Payload.class,
                  (desk, asked, form) ->
                      desk.group.change(
                          asked,
                          new Job.Enqueue(
                              asked.part("queue"),
                              form.payload(),
                              (int) asked.number("priority", 0, 9, 5),
                              asked.duration("delay", Duration.ZERO).toMillis(),
                              (int) asked.number("attempts", 1, 1_000, 3))))),
          Endpoint.get(
              "/jobs/{queue}?dead=false&after=0&limit=100",
              (desk, asked) ->
                  desk.group.ask(
                      new Job.Browse(
                          asked.part("queue"), asked.flag("dead"), after(asked), limit(asked)))),
          Endpoint.deduplicated(
              Endpoint.post(
                  "/jobs/{queue}/attempts?lease=1&timeout=30s",
                  (desk, asked) ->
                      desk.group.change(
                          asked,
                          new Job.Take(
                              asked.part("queue"), positive(asked, "lease"), claimMillis(asked))))),
          Endpoint.idempotent(
              Endpoint.put(
                  "/attempts/{token}?job=1&timeout=30s",
                  (desk, asked) ->
                      desk.group.ask(
                          new Job.Extend(
                              positive(asked, "job"), asked.number("token"), claimMillis(asked))))),
          Endpoint.deduplicated(
              Endpoint.delete(
                  "/attempts/{token}?job=1",
                  (desk, asked) ->
                      desk.group.change(
                          asked, new Job.Complete(positive(asked, "job"), asked.number("token"))))),
          Endpoint.deduplicated(
              Endpoint.post(
                  "/attempts/{token}/failure?job=1&delay=1s",
                  Failure.class,
                  (desk, asked, form) ->
                      desk.group.change(
                          asked,
                          new Job.Fail(
                              positive(asked, "job"),
                              asked.number("token"),
                              form.reason(),
                              asked.duration("delay", Duration.ofSeconds(1)).toMillis())))),
          Endpoint.deduplicated(
              Endpoint.delete(
                  "/jobs/{queue}/{job}",
                  (desk, asked) -> desk.changeJob(asked, new Job.Discard(asked.number("job"))))),
          Endpoint.deduplicated(
              Endpoint.post(
                  "/jobs/{queue}/{job}/redrive",
                  (desk, asked) -> desk.changeJob(asked, new Job.Revive(asked.number("job"))))),
          Endpoint.notIdempotent(
              Endpoint.post(
                  "/limits/{name}/permits?per_second=100",
                  (desk, asked) ->
                      desk.permit(asked.part("name"), required(asked, "per_second", 1_000_000))),
              "Omit the header: every request takes a permit"),
          Endpoint.get(
              "/limits/{name}",
              (desk, asked) -> desk.group.ask(new Limit.Look(asked.part("name")))));

  static final BodyLimit LIMIT =
      BodyLimit.ofTexts(1 << 16, "a command is limited by troupe.replicated-log.max-command-bytes");

  /** How long a watch without events waits for the group to confirm that it has a quorum. */
  private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final boolean ringChanges;
  private final CoordinationClient group;

  /**
   * Creates the handler.
   *
   * @param ringChanges whether the store keeps its ring among the keys
   */
  public CoordinationEndpoints(
      ActorSystem<?> system, NodeContext node, Duration patience, boolean ringChanges) {
    this.system = system;
    this.ringChanges = ringChanges;
    this.group = new CoordinationClient(system, node, patience);
  }

  private static long after(Asked asked) {
    return asked.number("after", 0, Long.MAX_VALUE, 0);
  }

  private static int limit(Asked asked) {
    return (int) asked.number("limit", 1, 1_000, 100);
  }

  private static long positive(Asked asked, String name) {
    return required(asked, name, Long.MAX_VALUE);
  }

  private static long required(Asked asked, String name, long max) {
    long number = asked.number(name, 1, max, 0);
    if (number == 0) {
      throw new BadRequest(name + ": is missing");
    }
    return number;
  }

  private static long claimMillis(Asked asked) {
    return asked.duration("timeout", CLAIM_TIME).toMillis();
  }

  private CompletionStage<Answer> write(Asked asked, Writes form) {
    for (Operation operation : form.then()) {
      if (ringChanges && operation.key().startsWith(StoreRole.RING)) {
        throw new BadRequest(
            "%s: this key holds the store's ring. Change it with /ring".formatted(operation.key()));
      }
    }
    var conditions = form.when().stream().map(CoordinationEndpoints::nullMeansAbsent).toList();
    return group.change(asked, new Key.Write(form.lease(), conditions, form.then()));
  }

  private static Condition nullMeansAbsent(Condition it) {
    boolean onlyKey = it.version().isEmpty() && it.revision().isEmpty() && it.value().isEmpty();
    return onlyKey ? Condition.absent(it.key()) : it;
  }

  /** A job never moves to another queue, so the check cannot become stale. */
  private CompletionStage<Answer> changeJob(Asked asked, Change<?> command) {
    long job = asked.number("job");
    var response =
        group
            .outcome(new Requests.FindJob(job), group.timeout())
            .thenCompose(
                found ->
                    switch (found) {
                      case Answered<Requests.JobQueue>(Requests.JobQueue(var queue))
                          when queue.isPresent() && !queue.get().equals(asked.part("queue")) ->
                          CompletableFuture.completedFuture(
                              Answer.error(
                                  404,
                                  "job %d is not in queue %s: nothing was changed"
                                      .formatted(job, asked.part("queue"))));
                      case NotDone<Requests.JobQueue> unavailable ->
                          CompletableFuture.completedFuture(CoordinationClient.response(found));
                      // Also during an upgrade, when an older leader rejects the query.
                      default -> group.change(asked, command);
                    });
    return ActorClient.told(response, it -> it);
  }

  /** Reports "no changes" only after a linearizable read: an isolated member sees none either. */
  private CompletionStage<Answer> changes(Key.Watch watch) {
    var response =
        group
            .outcome(watch, group.timeout())
            .thenCompose(
                outcome ->
                    switch (outcome) {
                      case NotDone<Key.WatchReply> timedOut ->
                          confirmQuorum(new Key.Events(List.of(), watch.after()));
                      case Answered<Key.WatchReply>(Key.Events none) when none.events().isEmpty() ->
                          confirmQuorum(none);
                      default ->
                          CompletableFuture.completedFuture(CoordinationClient.response(outcome));
                    });
    return ActorClient.told(response, it -> it);
  }

  private CompletionStage<Answer> confirmQuorum(Key.Events none) {
    Duration timeout = Collections.min(List.of(QUORUM_TIMEOUT, group.timeout()));
    return group
        .outcome(new Lease.Browse(0, 0), timeout)
        .thenApply(
            read ->
                CoordinationClient.response(
                    read instanceof Answered ? new Answered<>(none) : read));
  }

  /** During an upgrade, an older leader cannot list the waiters. */
  private CompletionStage<Answer> look(Lock.Browse browse) {
    return group
        .ask(browse)
        .thenCompose(
            answer ->
                answer.status() == 409
                    ? group.ask(new Lock.Look(browse.name()))
                    : CompletableFuture.completedFuture(answer));
  }

  private CompletionStage<Answer> permit(String name, long perSecond) {
    var coordination = Coordination.of(system).toCompletableFuture();
    if (!coordination.isDone()) {
      return CompletableFuture.completedFuture(
          Answer.error(503, "coordination is not running on this node, or not ready yet"));
    }
    RateLimiter limiter;
    try {
      limiter = RateLimiter.start(coordination.join(), name, perSecond);
    } catch (IllegalStateException e) {
      return CompletableFuture.completedFuture(Answer.error(429, e.getMessage()));
    }
    return limiter
        .acquire()
        .thenApply(
            admitted ->
                admitted
                    ? Answer.of(200, "limit", name)
                    : Answer.error(429, "rate limit %s is exceeded: retry later".formatted(name)));
  }
}
