package com.example.market;

import static java.time.Duration.ofSeconds;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** Persistent actors that start with their node, outside Cluster Sharding. */
final class Registers extends Part<Done> {
  private static final int PER_NODE = 120;

  private final Set<String> recovering = new TreeSet<>();
  private Duration lastStart;

  Registers(Run run) {
    super(run, "registers");
  }

  @Override
  boolean runsOn(Instance node) {
    return run.has(Feature.ACTORS_AT_STARTUP) && Run.VOTERS.contains(node.name());
  }

  @Override
  Done start(Instance node) {
    lastStart = run.sim.time();
    for (int i = 0; i < PER_NODE; i++) {
      String id = "register-%s-%d".formatted(node.name(), i);
      recovering.add(id);
      node.system().systemActorOf(new Register(id), id, Props.empty());
    }
    return Done.done();
  }

  @Override
  void audit() {
    run.await(Promise.WORK_ENDS, name, () -> recovering);
  }

  private final class Register extends EventSourcedBehavior<String, String, String> {
    Register(String id) {
      super(
          PersistenceId.ofUniqueId(id),
          SupervisorStrategy.restartWithBackoff(ofSeconds(1), ofSeconds(10), 0.2));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, value) -> Effect().persist(value);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, value) -> value;
    }

    /** A start at time zero has all nodes, and no fault. */
    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> recovering.remove(persistenceId().id()))
          .onSignal(
              RecoveryFailed.class,
              (state, failed) ->
                  require(
                      Promise.CALLS_SUCCEED,
                      !lastStart.isZero(),
                      "a recovery failed: %s",
                      failed.failure()))
          .build();
    }
  }
}
