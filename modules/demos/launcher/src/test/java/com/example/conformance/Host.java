package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** What a row gets when a node starts. */
record Host(ActorContext<?> guardian, Ledger ledger) {
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  ActorSystem<?> system() {
    return guardian.getSystem();
  }

  NodeContext node() {
    return Troupe.get(system()).node();
  }

  String name() {
    return node().id().name();
  }

  /** Returns whether a setting lists this node. */
  boolean isIn(String setting) {
    return system().settings().config().getStringList(setting).contains(name());
  }

  <M, R> CompletionStage<R> ask(ActorRef<M> actor, Function<ActorRef<R>, M> request) {
    return Asks.get(system()).ask(actor, request, TIMEOUT);
  }

  /** Returns a service whose effects are the calls that this provider has received. */
  Row.Service calling(String provider, Function<String, CompletionStage<?>> request) {
    return new Row.Service(request, ids -> completedStage(ledger.effects(provider)));
  }

  /** Returns an actor that does a provider's tasks once a second. */
  Behavior<String> poller(String provider) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay("tick", Duration.ofSeconds(1));
          return Behaviors.receiveMessage(
              tick -> {
                ledger.pollTasks(provider);
                return Behaviors.same();
              });
        });
  }

  /** Returns a service that leaves its requests to a {@link #poller}. */
  Row.Service polled(String provider) {
    return calling(
        provider,
        id -> {
          ledger.addTask(provider, id);
          return completedStage(id);
        });
  }
}
