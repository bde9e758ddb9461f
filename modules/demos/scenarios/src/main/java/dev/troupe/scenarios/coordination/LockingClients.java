package dev.troupe.scenarios.coordination;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Clients that obtain a lease, wait for the lock, hold it briefly and release it. Some crash while
 * they hold it. They count the lease's TTL from when they requested it.
 */
final class LockingClients extends FixedRateClients {

  private static final String LOCK = "/locks/till";
  private static final Duration HELD = Duration.ofMillis(200);

  private final Duration lease;
  private final int deaths;

  LockingClients(ClientContext context) {
    super(context, context.faults()::begin);
    this.lease = context.workload().duration(Coordinating.LEASE, Duration.ofSeconds(3));
    this.deaths = context.workload().count(Coordinating.DEATHS, 10);
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    boolean dies = random.nextInt(deaths) == 0;
    return caller -> lease(caller, dies);
  }

  private void lease(Caller caller, boolean dies) {
    Duration asked = context.world().now();
    caller.ask(
        leaseRequest(caller.name(), lease),
        Reply::found,
        granted -> {
          caller.ok();
          acquire(caller, granted.path("lease").asLong(), asked.plus(lease), dies);
        });
  }

  static Question leaseRequest(String owner, Duration ttl) {
    var body = object().put("owner", owner).put("ttl", ttl.toMillis());
    return Question.post("lease", "/leases", body);
  }

  private boolean isOver(Duration until) {
    return context.world().now().compareTo(until) >= 0;
  }

  /** A reply after the lease has expired is void: another client may hold the lock by then. */
  private void acquire(Caller caller, long lease, Duration until, boolean dies) {
    var claim = object().put("lease", lease).put("note", caller.name());
    caller.ask(
        Question.put("acquire", LOCK + "?wait=1s", claim),
        reply -> isOver(until) ? Optional.<JsonNode>empty() : reply.found(),
        got -> {
          caller.ok(object().put("token", got.path("token").asLong()));
          if (dies) {
            die();
          } else {
            caller.rest(held(until), () -> release(caller, lease));
          }
        });
  }

  /** The usual holding time, but at most half of the remaining TTL. */
  private Duration held(Duration until) {
    Duration half = until.minus(context.world().now()).dividedBy(2);
    return half.compareTo(HELD) < 0 ? half : HELD;
  }

  /** The lock will be released at an unknown time. */
  private void die() {
    int process = context.processes(1);
    context.history().invoke(process, "release", object());
    context.history().unknown(process, "its holder died");
  }

  /**
   * A release never definitely fails, because the lock is released anyway when the lease expires.
   */
  private void release(Caller caller, long lease) {
    caller.ask(
        Question.delete("release", LOCK + "?lease=" + lease),
        reply -> Optional.of(reply.found().orElseGet(() -> TextNode.valueOf(reply.reason()))),
        answer -> {
          if (answer.isTextual()) {
            caller.unknown(answer.asText());
          } else {
            caller.ok();
          }
        });
  }
}
