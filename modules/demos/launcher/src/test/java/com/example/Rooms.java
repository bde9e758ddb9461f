package com.example;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.pattern.StatusReply;

/**
 * Clients hold one of six rooms, and each hold expires after a while. The audit reads only their
 * number. The setting {@code rooms.event} says what else happens.
 */
class Rooms implements Workload<Rooms.Node> {
  private static final List<String> ROOMS = List.of("r1", "r2", "r3", "r4", "r5", "r6");

  record Hold(String room, int turn) {}

  record Node(ActorSystem<?> system, String event, AtomicInteger calls, AtomicInteger holds) {
    CompletionStage<Boolean> hold(Hold hold) {
      if (event.equals("lost-replies") && calls.incrementAndGet() % 10 == 0) {
        return failedStage(new TimeoutException("the provider's reply was lost"));
      }
      if (event.equals("silent-room") && hold.room.equals("r3")) {
        var reply = new CompletableFuture<Boolean>();
        var error = new StatusReply.ErrorMessage("the room did not answer");
        after(Duration.ofSeconds(2), () -> reply.completeExceptionally(error));
        return reply;
      }
      holds.incrementAndGet();
      after(Duration.ofSeconds(event.equals("late-expiry") ? 90 : 1), holds::decrementAndGet);
      return completedStage(true);
    }

    private void after(Duration delay, Runnable action) {
      system.scheduler().scheduleOnce(delay, action, system.executionContext());
    }
  }

  /** Its clients repeat each hold until it succeeds. */
  static final class Retrying extends Rooms {
    @Override
    boolean retries() {
      return true;
    }
  }

  boolean retries() {
    return false;
  }

  @Override
  public String configResource() {
    return "troupe-cluster.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    String event = guardian.getSystem().settings().config().getString("rooms.event");
    return new Node(guardian.getSystem(), event, new AtomicInteger(), new AtomicInteger());
  }

  @Override
  public void define(Plan<Node> plan) {
    var hold = plan.operation("hold", Hold.class, Node::hold);
    var count = plan.query("count", Integer.class, node -> completedStage(node.holds.get()));
    plan.clients(
        client -> {
          var request = new Hold(client.oneOf(ROOMS), client.turn());
          if (client.turn() % 10 == 0) {
            return client.call(count);
          }
          return retries() ? client.callUntilSucceeded(hold, request) : client.call(hold, request);
        });
    plan.audit(count);
    plan.expectEventually(
        "holds-expire",
        run -> run.audited(count).forEach(it -> run.check(it.result() == 0, "a hold is left")));
  }
}
