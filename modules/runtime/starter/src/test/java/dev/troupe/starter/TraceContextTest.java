package dev.troupe.starter;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.monitoring.LogSetup;
import dev.troupe.core.monitoring.TroupeTracing;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The context that steps, jobs and the logger see, on real threads. */
@Tag("slow")
class TraceContextTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final OpenTelemetry telemetry =
      OpenTelemetrySdk.builder()
          .setPropagators(ContextPropagators.create(W3CBaggagePropagator.getInstance()))
          .build();
  private final Span request = telemetry.getTracer("test").spanBuilder("request").startSpan();
  private final List<Context> attempts = new CopyOnWriteArrayList<>();
  private final List<Context> logged = new CopyOnWriteArrayList<>();
  private ActorSystem<Void> system;

  @BeforeEach
  void start(@TempDir Path data) {
    var config =
        ConfigFactory.parseMap(
                Map.of(
                    "pekko.actor.provider",
                    "local",
                    "pekko.coordinated-shutdown.exit-jvm",
                    "off",
                    "troupe.data-directory",
                    data.toString()))
            .withFallback(ConfigFactory.parseResources("troupe.conf"));
    var setup =
        BootstrapSetup.create(ConfigFactory.load(config))
            .and(LogSetup.reporting(failure -> logged.add(Context.current())));
    system = ActorSystem.create(Behaviors.empty(), "test", setup);
    TroupeTracing.install(system, telemetry);
  }

  @AfterEach
  void stop() {
    system.terminate();
    assertThat(system.getWhenTerminated()).succeedsWithin(TIMEOUT);
  }

  private void failEveryOtherAttempt() throws IOException {
    attempts.add(Context.current());
    if (attempts.size() % 2 == 1) {
      throw new IOException("connection reset");
    }
  }

  /** Runs a step that enqueues a job. Each takes two attempts. */
  private void run(Span caller, String tenant, String data) {
    var sent = new CompletableFuture<Boolean>();
    var mail = CoordinationService.get(system).jobQueue("mail", String.class);
    mail.handle(
        job -> {
          failEveryOtherAttempt();
          sent.complete(true);
        });
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step(
            "notify",
            it -> {
              failEveryOtherAttempt();
              mail.enqueue(it.stepId(), "text").toCompletableFuture().get();
            })
        .asPivot();
    var sagas = Transactions.get(system).sagas(flow);

    var context = Context.root().with(caller).with(Baggage.builder().put("tenant", tenant).build());
    var started = context.wrapSupplier(() -> sagas.start("o1", data)).get();
    assertThat(started.thenCompose(done -> sent)).succeedsWithin(TIMEOUT);
  }

  private void assertTenant(String tenant) {
    assertThat(attempts)
        .extracting(it -> Baggage.fromContext(it).getEntryValue("tenant"))
        .containsOnly(tenant);
  }

  private void assertInTraceOfRequest() {
    assertThat(attempts)
        .extracting(it -> Span.fromContext(it).getSpanContext().getTraceId())
        .containsOnly(request.getSpanContext().getTraceId());
  }

  @Test
  void failedAttemptIsLoggedInsideItsSpan() {
    run(request, "acme", "anvil");
    assertThat(logged)
        .map(Span::fromContext)
        .containsExactly(Span.fromContext(attempts.get(0)), Span.fromContext(attempts.get(2)));
  }

  @Test
  void baggageReachesStepsAndJobs() {
    run(request, "acme & co", "anvil");
    assertTenant("acme & co");
    assertInTraceOfRequest();
  }

  @Test
  void baggageNeedsNoSpan() {
    run(Span.getInvalid(), "acme", "anvil");
    assertTenant("acme");
  }

  @Test
  void traceIsKeptIfTheBaggageIsTooLarge() {
    run(request, "a".repeat(1024), "anvil");
    assertTenant(null);
    assertInTraceOfRequest();
  }

  @Test
  void traceIsKeptIfTheSagaHasNoSpaceForTheBaggage() {
    run(request, "a".repeat(500), "d".repeat(3800));
    assertTenant(null);
    assertInTraceOfRequest();
  }
}
