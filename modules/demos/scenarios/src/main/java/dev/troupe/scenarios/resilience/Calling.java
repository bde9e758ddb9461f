package dev.troupe.scenarios.resilience;

import dev.troupe.core.node.NodeContext;
import dev.troupe.node.Roles;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Resilience;
import dev.troupe.resilience.ResilienceSettings;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.TimeLimiter;
import dev.troupe.resilience.retry.Retry;
import dev.troupe.scenarios.resilience.Service.Capacity;
import dev.troupe.scenarios.resilience.Users.Wants;
import dev.troupe.scenarios.resilience.checkers.RetriesStayFew;
import dev.troupe.scenarios.resilience.checkers.Served;
import dev.troupe.scenarios.resilience.checkers.WorkIsOfUse;
import dev.troupe.scenarios.stage.Job;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The workloads of a chain of services, one per node. Users call the first. */
public final class Calling {

  private static final String NEXT = "next";
  private static final String BREAKER = "troupe.resilience.next.circuit-breaker.";

  /** The common naive policy: three attempts of one second each. */
  private record Naive(ActorSystem<?> system) implements Guard {
    private static final int ATTEMPTS = 3;
    private static final Duration TIME_OUT = Duration.ofSeconds(1);

    @Override
    public <T> CompletionStage<T> call(Deadline deadline, Call<T> call) {
      return attempt(call, ATTEMPTS);
    }

    private <T> CompletionStage<T> attempt(Call<T> call, int left) {
      var answer = call.tried(Deadline.in(system, TIME_OUT));
      return left == 1 ? answer : answer.exceptionallyCompose(failure -> attempt(call, left - 1));
    }
  }

  /** Creates the guard around a service's calls to the next one. */
  private interface Guarding {
    Guard of(ActorSystem<?> system, NodeContext node, ResilienceSettings settings);
  }

  private static Roles roles(Wants wants, Guarding guarding, Capacity capacity) {
    return Services.chain(
        wants,
        capacity,
        (system, node, config, next) -> {
          Guard guard = guarding.of(system, node, ResilienceSettings.from(config, NEXT));
          return (deadline, one) -> guard.call(deadline, left -> one.ask(next.getFirst(), left));
        });
  }

  private static Job job(String name, Roles roles) {
    return Services.job(name, roles)
        .nodeSetting(BREAKER + "wait-duration-in-open-state", "1s")
        .nodeSetting(BREAKER + "exponential-max-wait-duration-in-open-state", "2s");
  }

  private Calling() {}

  private static Guard guarded(
      ActorSystem<?> system, NodeContext node, ResilienceSettings settings) {
    return Resilience.get(system).dependency(NEXT);
  }

  /** Without circuit breaker and bulkhead. */
  private static Guard exposed(
      ActorSystem<?> system, NodeContext node, ResilienceSettings settings) {
    return new Retry(NEXT, settings.retry(), system, node)
        .around(new TimeLimiter(system, settings.timeout(), settings.reserve()));
  }

  /** The last service fails occasionally, and crashes. */
  public static Job calling() {
    var wants = new Wants(60, 0);
    return job("calling", roles(wants, Calling::guarded, Services.WIDE))
        .twin(
            "retry",
            "each service makes three attempts of one second each, without a retry budget",
            roles(wants, (system, node, settings) -> new Naive(system), Services.WIDE))
        .checkedBy(new RetriesStayFew(), Served.inTheEnd());
  }

  /** Half of the calls need only the first service. */
  public static Job depending() {
    var wants = new Wants(80, 2);
    var capacity = new Capacity(20, 20);
    return job("depending", roles(wants, Calling::guarded, capacity))
        .nodeSetting("troupe.resilience.next.bulkhead.max-concurrent-calls", 10)
        .nodeSetting("troupe.resilience.next.bulkhead.queue-capacity", 0)
        .twin(
            "bulkhead",
            "no bulkhead or circuit breaker: calls to the next service use up all capacity",
            roles(wants, Calling::exposed, capacity))
        .checkedBy(Served.others(), Served.inTheEnd());
  }

  /** The load exceeds the capacity. */
  public static Job overloading() {
    var wants = new Wants(200, 0);
    return job("overloading", roles(wants, Calling::guarded, new Capacity(20, Services.LONG)))
        .twin(
            "waitinglist", "every request is queued", roles(wants, Calling::guarded, Services.WIDE))
        .checkedBy(new WorkIsOfUse());
  }
}
