package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DeathPactException;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An actor that an exception stops fails the run, unless the test allows that exception. */
@Tag("slow")
class FailuresTest {

  static final class Broken extends RuntimeException {
    private static final long serialVersionUID = 1;

    Broken() {
      super("on purpose");
    }
  }

  /** Fails on any message. */
  private static Behavior<Object> fragile() {
    return Behaviors.receiveMessage(
        message -> {
          throw new Broken();
        });
  }

  /** Forwards messages to a child, and optionally watches it. */
  private static Behavior<Object> parent(Behavior<Object> child, boolean watches) {
    return Behaviors.setup(
        context -> {
          ActorRef<Object> actor = context.spawn(child, "child");
          if (watches) {
            context.watch(actor);
          }
          return Behaviors.receiveMessage(
              message -> {
                actor.tell(message);
                return Behaviors.same();
              });
        });
  }

  private static SimulationBuilder with(Behavior<Object> guardian) {
    return Simulation.seeded(7).nodes(1, node -> guardian);
  }

  private static void run(SimulationBuilder builder) {
    try (Simulation sim = builder.start()) {
      sim.node("n1").tell("go");
      sim.runFor(Duration.ofSeconds(1));
    }
  }

  @Test
  void unsupervisedExceptionFailsTheRunAndNamesTheActor() {
    assertThatThrownBy(() -> run(with(parent(fragile(), false))))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContaining("seed 7")
        .hasMessageContaining("/user/child of n1 failed")
        .hasMessageContaining("Broken: on purpose, at " + FailuresTest.class.getName())
        .hasMessageContaining("allowFailure(Broken.class)")
        .hasCauseInstanceOf(Broken.class);
  }

  @Test
  void failingGuardianFailsTheRun() {
    assertThatThrownBy(() -> run(with(fragile()))).hasMessageContaining("/user of n1 failed");
  }

  @Test
  void exceptionDuringSetupFailsTheRun() {
    Behavior<Object> stillborn =
        Behaviors.setup(
            context -> {
              throw new Broken();
            });
    assertThatThrownBy(() -> run(with(parent(stillborn, false))))
        .hasRootCauseInstanceOf(Broken.class);
  }

  /** Like a sharded entity or a singleton, it has a parent that is not notified. */
  @Test
  void failingSystemActorFailsTheRun() {
    Behavior<Object> guardian =
        Behaviors.setup(
            context -> {
              context.getSystem().systemActorOf(fragile(), "extra", Props.empty()).tell("go");
              return Behaviors.empty();
            });
    assertThatThrownBy(() -> run(with(guardian)))
        .hasMessageContaining("/system/extra of n1 failed")
        .hasCauseInstanceOf(Broken.class);
  }

  @Test
  void stoppingSupervisorDoesNotExcuseAnException() {
    var stopped =
        Behaviors.supervise(fragile())
            .onFailure(SupervisorStrategy.stop().withLoggingEnabled(false));
    assertThatThrownBy(() -> run(with(parent(stopped, false)))).hasCauseInstanceOf(Broken.class);
  }

  @Test
  void supervisorOfOtherExceptionsDoesNotExcuseThisOne() {
    var restarted =
        Behaviors.supervise(fragile())
            .onFailure(IllegalStateException.class, SupervisorStrategy.restart());
    assertThatThrownBy(() -> run(with(parent(restarted, false)))).hasCauseInstanceOf(Broken.class);
  }

  @Test
  void restartedOrResumedActorDoesNotFailTheRun() {
    for (var strategy :
        new SupervisorStrategy[] {
          SupervisorStrategy.restart().withLoggingEnabled(false),
          SupervisorStrategy.resume().withLoggingEnabled(false)
        }) {
      run(with(parent(Behaviors.supervise(fragile()).onFailure(Broken.class, strategy), false)));
    }
  }

  @Test
  void allowedExceptionStopsTheActorAndItsWatcher() {
    run(with(parent(fragile(), true)).allowFailure(Broken.class));
  }

  @Test
  void deathPactWithAnActorThatIsNotAChildFailsTheRun() {
    Behavior<Object> watcher =
        Behaviors.setup(
            context -> {
              context.watch(context.spawn(Behaviors.stopped(), "child"));
              return Behaviors.empty();
            });
    run(with(watcher));
    Behavior<Object> forgetful =
        Behaviors.setup(
            context -> {
              ActorRef<Object> peer = context.spawn(Behaviors.stopped(), "peer");
              context.spawn(
                  Behaviors.setup(
                      inner -> {
                        inner.watch(peer);
                        return Behaviors.empty();
                      }),
                  "forgetful");
              return Behaviors.empty();
            });
    assertThatThrownBy(() -> run(with(forgetful)))
        .hasMessageContaining("/user/forgetful")
        .hasCauseInstanceOf(DeathPactException.class);
  }

  @Test
  void exceptionThatPekkoOnlyLogsFailsTheRun() {
    Behavior<Object> badLoser =
        Behaviors.receive(Object.class)
            .onAnyMessage(message -> Behaviors.stopped())
            .onSignal(
                PostStop.class,
                stop -> {
                  throw new Broken();
                })
            .build();
    assertThatThrownBy(() -> run(with(parent(badLoser, false))))
        .hasMessageContaining("/user/child of n1 failed")
        .hasCauseInstanceOf(Broken.class);
    Behavior<Object> tasker =
        Behaviors.receive(
            (context, message) -> {
              context
                  .getExecutionContext()
                  .execute(
                      () -> {
                        throw new Broken();
                      });
              return Behaviors.same();
            });
    assertThatThrownBy(() -> run(with(tasker))).hasCauseInstanceOf(Broken.class);
  }
}
