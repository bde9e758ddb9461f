package com.example;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.simulation.UserCode;
import dev.troupe.workload.Operation;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;

/** Each node counts in memory, with one actor. The setting {@code tally.mistake} plants a bug. */
public final class Tally implements Workload<Tally.Node> {
  private static final int FATAL_TURN = 7;
  private static final int SPLIT_TURN = 15;
  private static final int RECOVERED_TURN = 600;

  record Add(int amount, ActorRef<Integer> replyTo) {}

  /**
   * @param latestTurn serves as a clock, so that an outage is over for a repeated request too
   */
  record Node(
      ActorSystem<?> system, ActorRef<Add> actor, String mistake, AtomicInteger latestTurn) {
    CompletionStage<Integer> add(int turn) {
      int now = latestTurn.accumulateAndGet(turn, Math::max);
      if (turn == FATAL_TURN && mistake.equals("operation")) {
        throw new IllegalStateException("in the operation");
      }
      if (mistake.equals("refusal")) {
        return CompletableFuture.failedFuture(new RejectedException("closed today"));
      }
      if (turn > FATAL_TURN && mistake.equals("wedged")) {
        return CompletableFuture.failedFuture(new TimeoutException("wedged"));
      }
      if (turn > SPLIT_TURN && mistake.equals("one-wedged") && isNamed("node-2")) {
        return CompletableFuture.failedFuture(new TimeoutException("wedged"));
      }
      if (mistake.equals("one-never-answers") && isNamed("node-2")) {
        return CompletableFuture.failedFuture(new TimeoutException("no such actor"));
      }
      if (turn > SPLIT_TURN && mistake.equals("one-refuses") && isNamed("node-2")) {
        return CompletableFuture.failedFuture(new RejectedException("not the leader"));
      }
      if (now > FATAL_TURN && now < RECOVERED_TURN && mistake.equals("long-outage")) {
        return CompletableFuture.failedFuture(new TimeoutException("failing over"));
      }
      if (turn % SPLIT_TURN == 0 && mistake.equals("flaky")) {
        return CompletableFuture.failedFuture(new TimeoutException("no reply"));
      }
      if (turn > FATAL_TURN && mistake.equals("sold-out")) {
        return CompletableFuture.failedFuture(new RejectedException("sold out"));
      }
      if (turn == FATAL_TURN && mistake.equals("terminate")) {
        system.terminate();
      }
      if (turn == FATAL_TURN && mistake.equals("exit")) {
        Runtime.getRuntime().halt(1);
      }
      if (mistake.equals("stage")) {
        return ask(turn).thenApply(count -> Integer.parseInt("in the stage"));
      }
      if (turn == FATAL_TURN && mistake.equals("one-request-wedged")) {
        return CompletableFuture.failedFuture(new TimeoutException("wedged"));
      }
      if (now == FATAL_TURN && mistake.equals("wrapper")) {
        return CompletableFuture.failedFuture(new IllegalStateException(new TimeoutException()));
      }
      if (mistake.equals("serializer")) {
        Cluster.get(system)
            .state()
            .getMembers()
            .forEach(
                it ->
                    system
                        .classicSystem()
                        .actorSelection(it.address() + "/user/tally")
                        .tell(new Add(0, system.ignoreRef()), null));
      }
      return UserCode.in(system).callAsync(() -> ask(turn));
    }

    private boolean isNamed(String name) {
      return system.settings().config().getString("troupe.node-name").equals(name);
    }

    CompletionStage<Integer> ask(int amount) {
      return Asks.get(system)
          .ask(actor, (ActorRef<Integer> to) -> new Add(amount, to), Duration.ofSeconds(1));
    }
  }

  /** It expects nothing of the counts, so only the built-in checks can fail it. */
  static final class Lenient implements Workload<Node> {
    private final Tally tally = new Tally();

    @Override
    public String configResource() {
      return tally.configResource();
    }

    @Override
    public Node start(ActorContext<?> guardian) {
      return tally.start(guardian);
    }

    @Override
    public void define(Plan<Node> plan) {
      var add = plan.operation("add", Integer.class, Node::add);
      plan.clients(client -> client.call(add, client.turn()));
      plan.expect("has-nodes", run -> run.check(!run.nodes().isEmpty(), "no node"));
    }
  }

  @Override
  public String configResource() {
    return "plain-cluster.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    ActorSystem<?> system = guardian.getSystem();
    String mistake = system.settings().config().getString("tally.mistake");
    if (mistake.equals("start")) {
      throw new IllegalStateException("in the start");
    }
    if (mistake.equals("helper")) {
      guardian.spawn(Behaviors.<Void>setup(context -> fail("in the helper")), "helper");
    }
    Behavior<Add> counting = counting(system, mistake, 0);
    if (mistake.equals("supervised")) {
      counting = Behaviors.supervise(counting).onFailure(SupervisorStrategy.resume());
    }
    var actor = guardian.spawn(UserCode.in(system).supervised(counting), "tally");
    return new Node(system, actor, mistake, new AtomicInteger());
  }

  private static Behavior<Void> fail(String message) {
    throw new IllegalStateException(message);
  }

  private static Behavior<Add> counting(ActorSystem<?> system, String mistake, int count) {
    return Behaviors.receiveMessage(
        add -> {
          if (add.amount == FATAL_TURN
              && count < FATAL_TURN
              && mistake.matches("actor|supervised")) {
            throw new IllegalStateException("in the actor");
          }
          if (add.amount == FATAL_TURN && mistake.equals("library")) {
            system.settings().config().getInt("no-such-setting");
          }
          if (mistake.equals("clock") && Instant.now().isBefore(Instant.EPOCH)) {
            return Behaviors.same();
          }
          int next = add.amount > 0 ? count + 1 : count;
          if (add.amount > 0) {
            Troupe.get(system).node().trace().emit("counted", "count", next);
          }
          if (!mistake.equals("silence")) {
            add.replyTo.tell(next);
          }
          return counting(system, mistake, next);
        });
  }

  @Override
  public void define(Plan<Node> plan) {
    Operation<Integer, Void> add = plan.operation("add", Integer.class, Node::add);
    var count = plan.query("count", Integer.class, node -> node.ask(0));
    plan.clients(client -> client.call(add, client.turn()));
    plan.audit(count);
    plan.expect(
        "nothing-lost",
        run -> {
          int sum = run.audited(count).stream().mapToInt(it -> it.result()).sum();
          int added = run.succeeded(add).size();
          run.check(sum >= added, "%d were added, but the nodes count %d", added, sum);
        });
    plan.expect(
        "nothing-invented",
        run ->
            run.audited(count)
                .forEach(it -> run.check(it.result() <= run.calls(add).size(), "%s", it)));
    plan.expect("forgets-to-check", run -> run.audited(count));
  }
}
