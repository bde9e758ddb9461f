package dev.troupe.management.endpoints;

import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.Requests;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.ratelimit.Limit;
import dev.troupe.coordination.ratelimit.RateLimiter;
import dev.troupe.core.calendar.LateRetries;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints.BodyLimit;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.CoordinationBodies.Claim;
import dev.troupe.management.endpoints.CoordinationBodies.Failure;
import dev.troupe.management.endpoints.CoordinationBodies.NewLease;
import dev.troupe.management.endpoints.CoordinationBodies.Payload;
import dev.troupe.management.endpoints.CoordinationBodies.Writes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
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

  record Permit(String limit) {}

  /** The prefix of the keys that hold the ring of the store. */
  public static final String RING = "troupe/store/";

  /** How long a job is claimed if the request does not say. */
  private static final Duration CLAIM_TIME = Duration.ofSeconds(30);

  public static final List<Endpoint<CoordinationEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.deduplicated(
              Endpoint.post(
                  Lease.Granted.class,
                  "/leases",
                  NewLease.class,
                  (endpoints, params, form) ->
                      endpoints.group.change(params, new Lease.Grant(form.owner(), form.ttl())))),
          Endpoint.get(
              Lease.Page.class,
              "/leases?after=0&limit=100",
              (endpoints, params) ->
                  endpoints.group.ask(new Lease.Browse(after(params), limit(params)))),
          Endpoint.idempotent(
              Endpoint.post(
                  Lease.Renewed.class,
                  "/leases/{lease}/renewal",
                  (endpoints, params) ->
                      endpoints.group.ask(new Lease.Renew(List.of(params.number("lease")))))),
          Endpoint.deduplicated(
              Endpoint.delete(
                  Lease.Revoked.class,
                  "/leases/{lease}",
                  (endpoints, params) ->
                      endpoints.group.change(params, new Lease.Revoke(params.number("lease"))))),
          Endpoint.get(
              Requests.LockPage.class,
              "/locks?after=name&limit=100",
              (endpoints, params) ->
                  endpoints.group.ask(
                      new Requests.ListLocks(params.query("after").orElse(""), limit(params)))),
          Endpoint.get(
              Lock.Page.class,
              "/locks/{name}?after=0&limit=100",
              (endpoints, params) ->
                  endpoints.look(
                      new Lock.Browse(params.part("name"), after(params), limit(params)))),
          Endpoint.deduplicated(
              Endpoint.put(
                  Lock.Acquired.class,
                  "/locks/{name}?wait=5s&permits=1&delay=0s&stay=false&ticket=7&reentrant=true",
                  Claim.class,
                  (endpoints, params, form) ->
                      new LockAcquisition(endpoints.group, params, form).run())),
          Endpoint.deduplicated(
              Endpoint.delete(
                  Lock.Released.class,
                  "/locks/{name}?lease=1!",
                  (endpoints, params) ->
                      endpoints.group.change(
                          params,
                          new Lock.Release(params.part("name"), positive(params, "lease"))))),
          Endpoint.get(
              Key.Page.class,
              "/keys?prefix=app/&after=app/b&limit=100",
              (endpoints, params) ->
                  endpoints.group.ask(
                      new Key.Browse(
                          params.query("prefix").orElse(""),
                          params.query("after").orElse(""),
                          limit(params)))),
          Endpoint.get(
              Key.Entry.class,
              "/keys/{key}",
              (endpoints, params) -> endpoints.group.get(params.part("key"))),
          Endpoint.deduplicated(
              Endpoint.post(
                  Key.Written.class, "/keys", Writes.class, CoordinationEndpoints::write)),
          Endpoint.get(
              Key.Events.class,
              "/changes?prefix=app/&after=0&limit=100",
              (endpoints, params) ->
                  endpoints.changes(
                      new Key.Watch(
                          params.query("prefix").orElse(""), after(params), limit(params)))),
          Endpoint.deduplicated(
              Endpoint.post(
                  Job.Enqueued.class,
                  "/jobs/{queue}?priority=5&delay=0s&attempts=3",
                  Payload.class,
                  (endpoints, params, form) ->
                      endpoints.group.change(
                          params,
                          new Job.Enqueue(
                              params.part("queue"),
                              form.payload(),
                              (int) params.number("priority", 0, 9, 5),
                              params.duration("delay", Duration.ZERO).toMillis(),
                              (int) params.number("attempts", 1, 1_000, 3))))),
          Endpoint.get(
              Requests.QueuePage.class,
              "/jobs?after=name&limit=100",
              (endpoints, params) ->
                  endpoints.queues(params.query("after").orElse(""), limit(params))),
          Endpoint.get(
              Job.Page.class,
              "/jobs/{queue}?dead=false&after=0&limit=100",
              (endpoints, params) ->
                  endpoints.group.ask(
                      new Job.Browse(
                          params.part("queue"),
                          params.flag("dead"),
                          after(params),
                          limit(params)))),
          Endpoint.deduplicated(
              Endpoint.post(
                  Job.Taken.class,
                  "/jobs/{queue}/attempts?lease=1!&timeout=30s",
                  (endpoints, params) ->
                      endpoints.group.change(
                          params,
                          new Job.Take(
                              params.part("queue"),
                              positive(params, "lease"),
                              claimMillis(params))))),
          Endpoint.idempotent(
              Endpoint.put(
                  Job.Done.class,
                  "/attempts/{token}?job=1!&timeout=30s",
                  (endpoints, params) ->
                      endpoints.group.ask(
                          new Job.Extend(
                              positive(params, "job"),
                              params.number("token"),
                              claimMillis(params))))),
          Endpoint.deduplicated(
              Endpoint.delete(
                  Job.Done.class,
                  "/attempts/{token}?job=1!",
                  (endpoints, params) ->
                      endpoints.group.change(
                          params,
                          new Job.Complete(positive(params, "job"), params.number("token"))))),
          Endpoint.deduplicated(
              Endpoint.post(
                  Job.Done.class,
                  "/attempts/{token}/failure?job=1!&delay=1s",
                  Failure.class,
                  (endpoints, params, form) ->
                      endpoints.group.change(
                          params,
                          new Job.Fail(
                              positive(params, "job"),
                              params.number("token"),
                              form.reason(),
                              params.duration("delay", Duration.ofSeconds(1)).toMillis())))),
          Endpoint.deduplicated(
              Endpoint.delete(
                  Job.Done.class,
                  "/jobs/{queue}/{job}",
                  (endpoints, params) ->
                      endpoints.changeJob(params, new Job.Discard(params.number("job"))))),
          Endpoint.deduplicated(
              Endpoint.post(
                  Job.Done.class,
                  "/jobs/{queue}/{job}/redrive?confirm=false",
                  (endpoints, params) ->
                      endpoints.changeJob(params, new Job.Revive(params.number("job"))))),
          Endpoint.notIdempotent(
              Endpoint.post(
                  Permit.class,
                  "/limits/{name}/permits?per_second=100!",
                  (endpoints, params) ->
                      endpoints.permit(
                          params.part("name"), required(params, "per_second", 1_000_000))),
              "Omit the header: every request takes a permit"),
          Endpoint.get(
              Limit.View.class,
              "/limits/{name}",
              (endpoints, params) -> endpoints.group.ask(new Limit.Look(params.part("name")))));

  public static final BodyLimit LIMIT =
      BodyLimit.ofTexts(1 << 16, "a command is limited by troupe.replicated-log.max-command-bytes");

  /** How long a watch without events waits for the group to confirm that it has a quorum. */
  private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final boolean ringChanges;
  private final CoordinationClient group;
  private final NodeContext node;

  /**
   * Creates the handler.
   *
   * @param ringChanges whether the store keeps its ring among the keys
   */
  public CoordinationEndpoints(
      ActorSystem<?> system, NodeContext node, Duration timeout, boolean ringChanges) {
    this.system = system;
    this.node = node;
    this.ringChanges = ringChanges;
    this.group = new CoordinationClient(system, node, timeout);
  }

  private static long after(RequestParams params) {
    return params.number("after", 0, Long.MAX_VALUE, 0);
  }

  private static int limit(RequestParams params) {
    return (int) params.number("limit", 1, 1_000, 100);
  }

  private static long positive(RequestParams params, String name) {
    return required(params, name, Long.MAX_VALUE);
  }

  private static long required(RequestParams params, String name, long max) {
    long number = params.number(name, 1, max, 0);
    if (number == 0) {
      throw new BadRequest(name + ": is missing");
    }
    return number;
  }

  private static long claimMillis(RequestParams params) {
    return params.duration("timeout", CLAIM_TIME).toMillis();
  }

  private CompletionStage<Response> write(RequestParams params, Writes form) {
    for (Operation operation : form.then()) {
      if (ringChanges && operation.key().startsWith(RING)) {
        throw new BadRequest(
            "%s: this key holds the store's ring. Change it with /ring".formatted(operation.key()));
      }
    }
    var conditions = form.when().stream().map(CoordinationEndpoints::nullMeansAbsent).toList();
    return group.change(params, new Key.Write(form.lease(), conditions, form.then()));
  }

  private static Condition nullMeansAbsent(Condition it) {
    boolean onlyKey = it.version().isEmpty() && it.revision().isEmpty() && it.value().isEmpty();
    return onlyKey ? Condition.absent(it.key()) : it;
  }

  private CompletionStage<Response> queues(String after, int limit) {
    return group
        .outcome(new Requests.ListQueues(after, limit), group.timeout())
        .thenApply(
            outcome ->
                outcome instanceof Answered<Requests.QueuePage>(var page)
                    ? Response.ok(withEmptyQueues(page, after, limit))
                    : CoordinationClient.response(outcome));
  }

  /** The group forgets a queue without jobs, so those of this node's workers are added. */
  private Requests.QueuePage withEmptyQueues(Requests.QueuePage page, String after, int limit) {
    var all = new TreeMap<String, Requests.QueueSummary>();
    Handles.all(system, JobQueue.class)
        .keySet()
        .forEach(name -> all.put(name, new Requests.QueueSummary(name, 0, 0, 0)));
    page.queues().forEach(it -> all.put(it.name(), it));
    var known = page.more() ? all.headMap(page.queues().getLast().name(), true) : all;
    var rest = known.tailMap(after, false).values();
    return new Requests.QueuePage(
        rest.stream().limit(limit).toList(), page.more() || rest.size() > limit);
  }

  /** A job never moves to another queue, so the check cannot become stale. */
  private CompletionStage<Response> changeJob(RequestParams params, Change<?> command) {
    long job = params.number("job");
    boolean checksAge = command instanceof Job.Revive && !params.flag("confirm");
    return group
        .outcome(new Requests.FindJob(job), group.timeout())
        .thenCompose(
            found ->
                switch (found) {
                  case Answered<Requests.JobQueue>(Requests.JobQueue(var queue, var any))
                      when queue.isPresent() && !queue.get().equals(params.part("queue")) ->
                      CompletableFuture.completedFuture(
                          Response.error(
                              404,
                              "job %d is not in queue %s: nothing was changed"
                                  .formatted(job, params.part("queue"))));
                  case Answered<Requests.JobQueue>(var it) when checksAge -> {
                    it.deadLetter()
                        .ifPresent(dead -> dead.check(job, LateRetries.of(system, node)));
                    yield group.change(params, command);
                  }
                  case NotDone<Requests.JobQueue> unavailable ->
                      CompletableFuture.completedFuture(CoordinationClient.response(found));
                  // Also during an upgrade, when an older leader rejects the query.
                  default -> group.change(params, command);
                });
  }

  /** Reports "no changes" only after a linearizable read: an isolated member sees none either. */
  private CompletionStage<Response> changes(Key.Watch watch) {
    return group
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
  }

  private CompletionStage<Response> confirmQuorum(Key.Events none) {
    Duration timeout = Collections.min(List.of(QUORUM_TIMEOUT, group.timeout()));
    return group
        .outcome(new Lease.Browse(0, 0), timeout)
        .thenApply(
            read ->
                CoordinationClient.response(
                    read instanceof Answered ? new Answered<>(none) : read));
  }

  /** During an upgrade, an older leader cannot list the waiters. */
  private CompletionStage<Response> look(Lock.Browse browse) {
    return group
        .ask(browse)
        .thenCompose(
            answer ->
                answer.status() == 409
                    ? group.ask(new Lock.Look(browse.name()))
                    : CompletableFuture.completedFuture(answer));
  }

  private CompletionStage<Response> permit(String name, long perSecond) {
    var coordination = Coordination.of(system).toCompletableFuture();
    if (!coordination.isDone()) {
      throw new RequestFailed(503, "coordination is not running on this node, or not ready yet");
    }
    RateLimiter limiter;
    try {
      limiter = RateLimiter.start(coordination.join(), name, perSecond);
    } catch (IllegalStateException e) {
      throw new RequestFailed(429, e.getMessage());
    }
    return limiter
        .acquire()
        .thenApply(
            admitted ->
                admitted
                    ? Response.ok(new Permit(name))
                    : Response.error(
                        429, "rate limit %s is exceeded: retry later".formatted(name)));
  }
}
