package com.example;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Each node serves its tickets one after the other, and is too slow for ten turns a second. All
 * requests are equal. The setting {@code tickets.mode} says when it answers.
 */
final class TicketQueue implements Workload<TicketQueue.Node> {
  private static final Duration PER_TICKET = Duration.ofMillis(1500);

  /** It is only used in the simulation, which has one thread. */
  static final class Node {
    private final ActorSystem<?> system;
    private final String mode;
    private CompletionStage<Boolean> lastTicket = completedStage(true);
    private int waiting;
    private int calls;

    Node(ActorSystem<?> system) {
      this.system = system;
      this.mode = system.settings().config().getString("tickets.mode");
    }

    CompletionStage<Boolean> request() {
      return switch (mode) {
        case "answers-when-served" -> enqueue();
        case "answers-at-once" -> {
          var _ = enqueue();
          yield completedStage(true);
        }
        case "limits-the-queue" -> {
          if (waiting > 10) {
            throw new IllegalStateException("more tickets than the script's rate can cause");
          }
          var _ = enqueue();
          yield completedStage(true);
        }
        case "one-of-thirty-is-stuck" -> timeoutIf(++calls % 30 == 8);
        case "one-reply-is-lost" -> timeoutIf(++calls == 8);
        case "one-of-four-is-stuck" -> timeoutIf(++calls % 4 == 0);
        default -> throw new IllegalArgumentException(mode);
      };
    }

    private static CompletionStage<Boolean> timeoutIf(boolean condition) {
      return condition ? failedStage(new TimeoutException("no reply")) : completedStage(true);
    }

    private CompletionStage<Boolean> enqueue() {
      waiting++;
      lastTicket = lastTicket.thenCompose(_ -> serve());
      return lastTicket;
    }

    private CompletionStage<Boolean> serve() {
      var done = new CompletableFuture<Boolean>();
      Runnable finish =
          () -> {
            waiting--;
            done.complete(true);
          };
      system.scheduler().scheduleOnce(PER_TICKET, finish, system.executionContext());
      return done;
    }
  }

  @Override
  public String configResource() {
    return "troupe-cluster.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    return new Node(guardian.getSystem());
  }

  @Override
  public void define(Plan<Node> plan) {
    var request = plan.query("request", Boolean.class, Node::request);
    var waiting = plan.query("waiting", Integer.class, node -> completedStage(node.waiting));
    plan.clients(client -> client.turn() % 5 == 0 ? client.call(waiting) : client.call(request));
    plan.audit(waiting);
    plan.expectEventually(
        "all-served",
        run -> run.audited(waiting).forEach(it -> run.check(it.result() == 0, "a ticket waits")));
  }
}
