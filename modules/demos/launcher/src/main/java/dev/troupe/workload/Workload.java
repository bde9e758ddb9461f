package dev.troupe.workload;

import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apiguardian.api.API;

/**
 * Says how to start an application on a node, what its clients do, and what must hold. A scenario
 * script names the class as its {@code workload.kind}.
 *
 * <pre>{@code
 * public final class CounterWorkload implements Workload<Counter> {
 *   public Counter start(ActorContext<?> guardian) {
 *     return new Counter(guardian.getSystem());
 *   }
 *
 *   public void define(Plan<Counter> plan) {
 *     var add = plan.operation("add", Integer.class, Counter::add);
 *     var total = plan.query("total", Long.class, Counter::total);
 *     plan.clients(client -> client.call(add, 1));
 *     plan.audit(total);
 *     plan.expect("nothing-lost", run -> {
 *       int added = run.succeeded(add).size();
 *       run.audited(total).forEach(it -> run.check(it.result() >= added, "%s of %d", it, added));
 *     });
 *   }
 * }
 * }</pre>
 *
 * <p>The class needs a constructor without parameters. The clients get one instance, and each start
 * of a node gets another, so instances share nothing. Do not share state through static fields
 * either: on real JVMs each node has its own.
 *
 * <p><b>Settings.</b> The nodes are named {@code node-1} to {@code node-N}, and an actor finds its
 * node's name in {@code troupe.node-name}. If {@code troupe.voters} lists other names, every list
 * of those names gets the new ones. If no voters are set, all nodes vote.
 *
 * <p><b>Confirming a pass.</b> If all expectations hold, the run waits for the jobs, sagas,
 * outboxes and views that are running or due within ten seconds. The clients then take further
 * turns at the script's rate, but at most ten a second. The audit is repeated when these conditions
 * are met.
 *
 * <ul>
 *   <li>Each operation that the clients have called has succeeded again, and each node that had not
 *       only rejected it has answered it. The report names an operation that 100 turns do not call.
 *   <li>Each entity that an operation has named has answered it. The entities are the arguments
 *       that an audit reads even without any call, such as a fixed list of accounts. The report
 *       counts those that were not called within 25 turns for each entity, or 500 in all.
 *   <li>No call has failed in 100 turns in a row, with 100 calls of each operation. Here a call
 *       fails if its outcome is unknown, so a timeout and an error both count, but a rejection does
 *       not. Nor does a request that succeeds when its turn repeats it. Each failure adds 100 to
 *       both numbers. The series ends after 50 s, or later if it needs longer to reach ten turns
 *       (200 after a failure). So it checks less at a low rate.
 * </ul>
 *
 * <p>If the second audit passes too, each request whose outcome was unknown is sent again, unless
 * an equal one has been answered since. They go one at a time, the latest first, and each is
 * retried until it succeeds or is rejected. No expectation sees these calls or their effects, and
 * an exception in their operation only counts as no answer. A {@code ClusterCheck} sends them after
 * its last audit, without its invariants. For each audit in which further turns have failed, it
 * also replays the seed up to the last such failure, and sends them at once.
 *
 * <p>The script's {@code settle} time starts again with each turn that makes progress, for the
 * second audit, and for each request that is sent again. A turn of the series makes progress until
 * five calls have failed. A turn that waits for an operation or an entity does so while none of
 * those is failing.
 *
 * <p><b>Built-in checks.</b> Beside the workload's own expectations, {@code application-recovers}
 * breaks if a read of the audit, a retried call or one of those operations still fails when the
 * script's {@code settle} time is over. It is inconclusive if the operation is rejected or answers
 * with an error, if some calls keep failing, if a request that is sent again gets no answer, or if
 * that work is unfinished. {@code no-exceptions} breaks in these cases, unless {@link
 * Plan#allowFailure} exempts the exception:
 *
 * <ul>
 *   <li>The application's code throws in an operation or in its stage. A timeout and a {@code
 *       RejectedException} do not count.
 *   <li>An exception stops an actor. It does not count if a typed supervisor restarts or resumes
 *       the actor, but a classic actor's exception always counts. So does an exception in a
 *       recovery, such as that of an event handler, because no restart repairs it.
 *   <li>A message, event or snapshot cannot be serialized, or a write is too large.
 *   <li>The journal fails before the first fault, as when two actors share a persistence id. A
 *       fault may explain later failures, so a run only counts those. A sweep therefore ends with
 *       the seed -1, which has no faults and checks only {@code no-exceptions}.
 *   <li>An outage of the journal stops a persistent actor that nothing starts again. A sharded
 *       entity is started again, and so, presumably, is an actor whose parent handles its {@code
 *       Terminated} signal. Any other persistent actor, such as a singleton, needs {@code
 *       onPersistFailure} with a backoff strategy, which an outer {@code Behaviors.supervise} does
 *       not replace. A classic one needs a {@code BackoffSupervisor}. A parent that watches its
 *       child without handling {@code Terminated} stops with it, which counts only if the child has
 *       failed.
 *   <li>A node exits or ends its actor system, and no fault explains that. Any earlier fault
 *       explains a downing. Another exit needs a fault of that node: {@code leave}, a full, failing
 *       or changed disk, or settings that it rejects.
 * </ul>
 *
 * <p>A run is inconclusive if no call has succeeded, or if an operation was called five times or
 * more and never succeeded.
 *
 * @param <A> the object through which operations call the application on one node
 */
@API(status = API.Status.EXPERIMENTAL)
public interface Workload<A> {

  /**
   * Starts the application on one node, at its first start and at every restart. It runs in the
   * node's guardian actor, before the node has joined its cluster, and must not block.
   *
   * @param guardian spawns the application's actors, and has its actor system; valid only during
   *     this call
   */
  A start(ActorContext<?> guardian) throws Exception;

  /** Declares the operations, clients and expectations. It runs once for each instance. */
  void define(Plan<A> plan);

  /** Returns the name of the application's settings on the class path. */
  default String configResource() {
    return "application.conf";
  }
}
