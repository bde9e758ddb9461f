package dev.troupe.scenarios.application;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import com.example.Tally;
import com.typesafe.config.ConfigFactory;
import dev.troupe.workload.Definition;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Runs actors in a real actor system. The filter under test is global. */
@Isolated
class ActorFailuresTest {
  private static final String FAIL = "fail";
  private static final String QUIT = "quit";
  private static final String DONE = "done";

  private final List<String> reported = new CopyOnWriteArrayList<>();
  private final CompletableFuture<String> ended = new CompletableFuture<>();

  @AfterEach
  void removeFilter() {
    ((LoggerContext) LoggerFactory.getILoggerFactory())
        .getTurboFilterList()
        .removeIf(ActorFailures.class::isInstance);
  }

  @Test
  void exceptionWithoutASupervisorIsReported() throws Exception {
    run(parent -> send(parent.spawn(worker(), "worker"), FAIL));

    assertThat(reported).singleElement().asString().contains("IllegalStateException: a bug");
  }

  @Test
  void exceptionThatASupervisorHandlesIsNotReported() throws Exception {
    var kept =
        supervised(supervised(worker(), SupervisorStrategy.resume()), SupervisorStrategy.stop());

    run(parent -> send(parent.spawn(kept, "worker"), FAIL, DONE));

    assertThat(reported).isEmpty();
  }

  /** An event-sourced behavior has such an inner supervisor for failures of its journal. */
  @Test
  void stopByAnInnerSupervisorIsReportedAlthoughAnOuterOneRestarts() throws Exception {
    Behavior<String> stopping =
        Behaviors.supervise(worker())
            .onFailure(IllegalStateException.class, SupervisorStrategy.stop());

    run(
        parent ->
            send(parent.spawn(supervised(stopping, SupervisorStrategy.restart()), "worker"), FAIL));

    assertThat(reported).singleElement().asString().contains("IllegalStateException: a bug");
  }

  @Test
  void exceptionBeyondTheLimitOfRestartsIsReported() throws Exception {
    var once = SupervisorStrategy.restart().withLimit(1, Duration.ofHours(1));

    run(parent -> send(parent.spawn(supervised(worker(), once), "worker"), FAIL, FAIL));

    assertThat(reported).hasSize(1);
  }

  @Test
  void exceptionAfterWhichABackoffGivesUpIsReported() throws Exception {
    var once =
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(1), Duration.ofMillis(1), 0)
            .withResetBackoffAfter(Duration.ofHours(1))
            .withMaxRestarts(1);

    run(parent -> send(parent.spawn(supervised(worker(), once), "worker"), FAIL, FAIL));

    assertThat(reported).hasSize(1);
  }

  @Test
  void stopThatIsNotLoggedIsReported() throws Exception {
    var silent = SupervisorStrategy.stop().withLoggingEnabled(false);

    run(parent -> send(parent.spawn(supervised(worker(), silent), "worker"), FAIL));

    assertThat(reported).hasSize(1);
  }

  @Test
  void parentThatStopsWithItsChildIsNotReported() throws Exception {
    run(parent -> parent.spawn(watching(it -> send(it.spawn(worker(), "child"), QUIT)), "owner"));

    assertThat(reported).isEmpty();
  }

  @Test
  void actorThatDiesWithTheChildOfItsSiblingIsReported() throws Exception {
    run(
        parent -> {
          ActorRef<ActorRef<String>> watcher =
              parent.spawn(
                  Behaviors.receive(
                      (context, child) -> {
                        context.watch(send(child, QUIT));
                        return Behaviors.receive(
                            (ActorContext<ActorRef<String>> it, ActorRef<String> other) ->
                                Behaviors.same());
                      }),
                  "watcher");
          parent.spawn(
              Behaviors.<String>setup(
                  owner -> {
                    watcher.tell(owner.spawn(worker(), "child"));
                    return Behaviors.ignore();
                  }),
              "owner");
          return watcher;
        });

    assertThat(reported).singleElement().asString().contains("DeathPactException");
  }

  /** Runs until the returned actor has stopped, or a worker has received {@link #DONE}. */
  private void run(Function<ActorContext<String>, ActorRef<?>> start) throws Exception {
    Behavior<String> parent =
        Behaviors.setup(
            context -> {
              context.watchWith(start.apply(context), DONE);
              return worker();
            });
    Behavior<Void> guardian =
        Behaviors.setup(
            context -> {
              ActorFailures.report(
                  Definition.of(Tally.class),
                  context.getSystem().classicSystem(),
                  (what, details) -> reported.add(details[1].toString()));
              context.spawn(parent, "parent");
              return Behaviors.empty();
            });
    var system = ActorSystem.create(guardian, "test", ConfigFactory.defaultReference());
    try {
      ended.get(1, TimeUnit.MINUTES);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
  }

  private Behavior<String> worker() {
    return Behaviors.receiveMessage(
        message -> {
          switch (message) {
            case FAIL -> throw new IllegalStateException("a bug");
            case DONE -> ended.complete(message);
            default -> {
              return Behaviors.stopped();
            }
          }
          return Behaviors.same();
        });
  }

  private Behavior<String> watching(Function<ActorContext<String>, ActorRef<String>> child) {
    return Behaviors.setup(
        context -> {
          context.watch(child.apply(context));
          return worker();
        });
  }

  private static Behavior<String> supervised(Behavior<String> actor, SupervisorStrategy strategy) {
    return Behaviors.supervise(actor).onFailure(strategy);
  }

  private static ActorRef<String> send(ActorRef<String> actor, String... messages) {
    List.of(messages).forEach(actor::tell);
    return actor;
  }
}
