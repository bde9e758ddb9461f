package com.example.billing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.example.billing.Billing.Cards;
import com.example.billing.Billing.Invoice;
import dev.troupe.transactions.typedsaga.Sagas;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Lets a test drive the service through its standard input. */
@Configuration(proxyBeanMethods = false)
class Console {

  /** Like a connection pool, it fails once it is closed. */
  static final class Provider implements Cards, AutoCloseable {
    private final CountDownLatch draining = new CountDownLatch(1);
    private volatile boolean isClosed;

    @Override
    public String charge(String idempotencyKey, long cents) throws InterruptedException {
      System.out.println("charging " + idempotencyKey);
      if (idempotencyKey.contains("slow")) {
        draining.await();
      }
      System.out.println((isClosed ? "closed during " : "charged ") + idempotencyKey);
      return "payment";
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  @Bean
  Provider cards(ActorSystem<Void> system) {
    var provider = new Provider();
    CoordinatedShutdown.get(system)
        .addTask(
            "troupe-drain",
            "finish-slow-charges",
            () -> {
              provider.draining.countDown();
              return CompletableFuture.completedFuture(Done.done());
            });
    return provider;
  }

  @Bean
  InMemorySpanExporter spans() {
    return InMemorySpanExporter.create();
  }

  @Bean
  OpenTelemetry telemetry(InMemorySpanExporter spans) {
    var tracers = SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(spans));
    return OpenTelemetrySdk.builder().setTracerProvider(tracers.build()).build();
  }

  @Bean
  ApplicationRunner commands(
      Sagas<Invoice> invoices,
      OpenTelemetry telemetry,
      InMemorySpanExporter spans,
      HealthIndicator troupeHealthIndicator) {
    return arguments -> {
      if (arguments.containsOption("fail")) {
        throw new IllegalStateException("the database is down");
      }
      var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        String[] words = line.split(" ", -1);
        switch (words[0]) {
          case "health" -> System.out.println("health " + troupeHealthIndicator.health());
          case "bill" -> bill(invoices, telemetry, words[1]);
          default ->
              spans
                  .getFinishedSpanItems()
                  .forEach(it -> System.out.printf("span %s %s%n", it.getTraceId(), it.getName()));
        }
      }
      Runtime.getRuntime().halt(0); // The test is gone.
    };
  }

  /** Starts twelve sagas in one trace, so that some run on each node. */
  private static void bill(Sagas<Invoice> invoices, OpenTelemetry telemetry, String prefix) {
    Span request = telemetry.getTracer("test").spanBuilder("request").startSpan();
    Context.current()
        .with(request)
        .wrap(
            () -> {
              for (int i = 0; i < 12; i++) {
                invoices
                    .start(prefix + i, new Invoice(prefix + i, 100))
                    .toCompletableFuture()
                    .join();
              }
            })
        .run();
    request.end();
    System.out.println("trace " + request.getSpanContext().getTraceId() + " of " + prefix);
  }
}
