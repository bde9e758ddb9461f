package dev.troupe.starter;

import static dev.troupe.simulation.ClusterStage.UPDATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.Release;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("sweep")
class CheckedApplicationTest {
  private static Behavior<Void> mailer(
      Function<JobQueue.Attempt<String>, CompletionStage<?>> work) {
    return Behaviors.setup(
        context -> {
          CoordinationService.get(context.getSystem()).jobQueue("mail", String.class).process(work);
          return Behaviors.empty();
        });
  }

  private static ClusterCheck startingSagas(Function<ActorSystem<?>, Sagas<String>> sagas) {
    return ClusterCheck.of(
            node ->
                Behaviors.setup(
                    context -> {
                      var _ = sagas.apply(context.getSystem());
                      return Behaviors.empty();
                    }))
        .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1, n2, n3]")
        .without(ClusterStage.values())
        .recoveryTimeout(Duration.ofMinutes(1))
        .workload(
            List.of("o"),
            new BiFunction<ActorSystem<?>, String, CompletionStage<?>>() {
              private int count;

              @Override
              public CompletionStage<?> apply(ActorSystem<?> system, String id) {
                return sagas.apply(system).start(id + ++count, "data");
              }
            });
  }

  @Test
  void sagasThatWaitForAMisspelledParticipantFailTheCheck() {
    var definition = SagaDefinition.named("order", 1).pivot(Step.of("stok", "reserve")).build();
    var check = startingSagas(it -> Transactions.get(it).sagas(String.class, definition));
    assertThatThrownBy(() -> check.run(1)).hasMessageContainingAll("waits for a deploy", "'stok'");
  }

  @ParameterizedTest
  @CsvSource({"order, 2", "renamed, 1"})
  void releaseThatDropsTheCodeOfUnfinishedSagasFailsTheCheck(String name, int version) {
    var previous =
        Release.of(
            "1.0.0",
            node ->
                Behaviors.setup(
                    context -> {
                      var sagas = Transactions.get(context.getSystem()).sagas(sleeping("order", 1));
                      var _ = sagas.start("old", "data");
                      return Behaviors.empty();
                    }));
    var check =
        ClusterCheck.of(
                node ->
                    Behaviors.setup(
                        context -> {
                          var _ =
                              Transactions.get(context.getSystem()).sagas(sleeping(name, version));
                          return Behaviors.empty();
                        }))
            .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1, n2, n3]")
            .without(EnumSet.complementOf(EnumSet.of(UPDATE)).toArray(ClusterStage[]::new))
            .recoveryTimeout(Duration.ofMinutes(1))
            .previousRelease(previous);

    assertThatThrownBy(() -> check.run(1)).hasMessageContainingAll("waits for a deploy", "'order'");
  }

  private static SagaFlow<String> sleeping(String name, int version) {
    var flow = new SagaFlow<>(name, version, String.class);
    flow.sleep("cool-off", Duration.ofMinutes(30));
    return flow;
  }

  @Test
  void stepThatAlwaysFailsFailsTheCheckAlthoughItsBackoffExceedsAMinute() {
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step(
            "charge",
            it -> {
              throw new IOException("no route");
            })
        .retried(RetryPolicy.DEFAULT.withDelays(ofMinutes(4), ofMinutes(4)), ofMinutes(1))
        .asPivot();
    var check =
        startingSagas(it -> Transactions.get(it).sagas(flow))
            .workload(List.of("o"), (it, id) -> Transactions.get(it).sagas(flow).start(id, "data"));

    assertThatThrownBy(() -> check.run(1)).hasMessageContainingAll("keeps failing", "no route");
  }

  @Test
  void assertionThatFailsOnceInAStepFailsTheCheck() {
    var calls = new ArrayList<String>();
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step(
            "charge",
            it -> {
              calls.add(it.data());
              assertThat(calls.size()).as("overlapping charges").isNotEqualTo(3);
            })
        .asPivot();
    var check = startingSagas(it -> Transactions.get(it).sagas(flow));

    assertThatThrownBy(() -> check.run(1)).hasMessageContaining("overlapping charges");
  }

  @Test
  void sagasThatAreParkedFailTheCheckUnlessThatIsAllowed() {
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step("charge", String.class, it -> "x".repeat(70_000)).asPivot();
    Function<ActorSystem<?>, Sagas<String>> sagas = it -> Transactions.get(it).sagas(flow);
    assertThatThrownBy(() -> startingSagas(sagas).run(1))
        .hasMessageContainingAll("a saga was parked", "cannot be stored");
    startingSagas(sagas).allowParkedSagas().run(1);
  }

  @Test
  @ResourceLock(Resources.SYSTEM_OUT)
  void pivotInDoubtIsReportedWithItsRemedies() {
    var keys = new HashSet<String>();
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step(
            "charge",
            it -> {
              throw keys.add(it.idempotencyKey())
                  ? new IOException("read timed out")
                  : new RejectedException("declined ".repeat(100));
            })
        .asPivot();
    var check =
        startingSagas(it -> Transactions.get(it).sagas(flow))
            .workload(List.of("o"), (it, id) -> Transactions.get(it).sagas(flow).start(id, "data"));

    assertThat(reportOf(check.allowParkedSagas()))
        .contains(
            "charge may have been done", "settle it", "RejectedException.conclusive", "declined");
  }

  @Test
  @ResourceLock(Resources.SYSTEM_OUT)
  void passNamesTheQueuesThatNoNodeWorksOn() {
    var check =
        ClusterCheck.of(node -> mailer(it -> completedStage(it)))
            .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1, n2, n3]")
            .without(ClusterStage.values())
            .workload(
                List.of("mail", "mial"),
                (it, name) ->
                    CoordinationService.get(it).jobQueue(name, String.class).enqueue("m"));
    assertThat(reportOf(check)).contains("the queues [mial], for which no node starts a worker");
  }

  @Test
  @ResourceLock(Resources.SYSTEM_OUT)
  void passNamesAJobThatNeverEnds() {
    var check =
        ClusterCheck.of(node -> mailer(it -> new CompletableFuture<String>()))
            .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1, n2, n3]")
            .without(ClusterStage.values())
            .workload(
                List.of("mail"),
                (it, name) ->
                    CoordinationService.get(it).jobQueue(name, String.class).enqueue("key", "m"));
    assertThat(reportOf(check)).contains("whether the job mail ever ends");
  }

  private static String reportOf(ClusterCheck check) {
    PrintStream usual = System.out;
    var report = new ByteArrayOutputStream();
    System.setOut(new PrintStream(report, true, UTF_8));
    try {
      check.run(1);
    } finally {
      System.setOut(usual);
    }
    return report.toString(UTF_8);
  }

  @Test
  void jobThatIsRetriedWithoutEndFailsTheCheck() {
    var check =
        ClusterCheck.of(node -> mailer(it -> failedStage(new ArithmeticException("poison"))))
            .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1, n2, n3]")
            .without(ClusterStage.values())
            .workload(
                List.of("m1"),
                (it, id) -> CoordinationService.get(it).jobQueue("mail", String.class).enqueue(id));
    assertThatThrownBy(() -> check.run(1))
        .hasMessageContainingAll("keeps failing", "job", "poison", "CheckedApplicationTest.java");
  }
}
