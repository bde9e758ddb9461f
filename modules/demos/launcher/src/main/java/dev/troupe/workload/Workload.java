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
