package com.example;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Returns what it is sent, on a {@code troupe.conf} without voters. With {@code mirror.writes =
 * off} its writes time out.
 */
class Mirror implements Workload<Boolean> {

  /** It also has an expectation on a read that the audit does not make. */
  static final class Unaudited extends Mirror {
    @Override
    public void define(Plan<Boolean> plan) {
      super.define(plan);
      var forgotten = plan.query("forgotten", String.class, writes -> completedFuture(""));
      plan.expect("vacuous", run -> run.check(run.audited(forgotten).isEmpty(), "never"));
    }
  }

  /** Its clients call one operation only in their first turns. */
  static final class WithSetup extends Mirror {
    @Override
    public void define(Plan<Boolean> plan) {
      super.define(plan);
      var setup = plan.query("setup", String.class, writes -> completedFuture(""));
      plan.clients(client -> client.turn() < 20 ? client.call(setup) : completedFuture(""));
    }
  }

  @Override
  public String configResource() {
    return "mirror.conf";
  }

  @Override
  public Boolean start(ActorContext<?> guardian) {
    return guardian.getSystem().settings().config().getBoolean("mirror.writes");
  }

  @Override
  public void define(Plan<Boolean> plan) {
    var read = plan.operation("read", Long.class, Long.class, (writes, it) -> completedFuture(it));
    var write =
        plan.query(
            "write",
            Done.class,
            writes -> writes ? completedFuture(Done.done()) : failedFuture(new TimeoutException()));
    plan.clients(client -> client.call(read, (long) client.turn()));
    plan.clients(client -> client.call(write));
    plan.expect(
        "echoes",
        run -> {
          run.succeeded(read).forEach(it -> run.check(it.result().equals(it.argument()), "%s", it));
          run.succeeded(write).forEach(it -> run.check(Done.done().equals(it.result()), "%s", it));
        });
  }
}
