package dev.troupe.core.monitoring;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Makes each attempt of a saga's step or of a job an OpenTelemetry span. The trace context of the
 * code that starts the saga or enqueues the job is stored with it, so its attempts belong to that
 * trace on any node and after any restart. This is the only class that needs {@code
 * opentelemetry-api}, which is an optional dependency.
 */
@API(status = API.Status.STABLE)
public final class TroupeTracing {
  private static final String PARENT = "traceparent";
  private static final String STATE = "tracestate";

  /** The state comes from the client's header, and would be stored with every saga. */
  private static final int MAX_STATE_LENGTH = 128;

  private static final List<String> TRACED_KINDS = List.of("saga", "service", "job");

  private TroupeTracing() {}

  /** Call it on every node, before the node starts its sagas and workers. */
  public static void install(ActorSystem<?> system, OpenTelemetry telemetry) {
    Monitoring.get(system).use(new OpenTelemetrySpans(telemetry.getTracer("dev.troupe")));
  }

  private record OpenTelemetrySpans(Tracer tracer) implements Spans {
    @Override
    public Optional<String> current() {
      var headers = new TreeMap<String, String>();
      W3CTraceContextPropagator.getInstance()
          .inject(Context.current(), headers, (any, name, value) -> headers.put(name, value));
      String state = headers.getOrDefault(STATE, "");
      return Optional.ofNullable(headers.get(PARENT))
          .map(it -> state.isEmpty() || state.length() > MAX_STATE_LENGTH ? it : it + " " + state);
    }

    @Override
    @SuppressWarnings("try") // the scope is only closed
    public <T> CompletionStage<T> around(Subject call, Supplier<CompletionStage<T>> code) {
      if (!TRACED_KINDS.contains(call.kind())) {
        return code.get();
      }
      Context parent =
          W3CTraceContextPropagator.getInstance()
              .extract(Context.root(), call.trace().orElse(""), new Stored());
      Span span =
          tracer
              .spanBuilder(call.kind() + " " + call.name())
              .setParent(parent)
              .setSpanKind(SpanKind.CONSUMER)
              .setAttribute("troupe.item", call.item())
              .setAttribute("troupe.step", call.step())
              .setAttribute("troupe.attempt", call.attempt())
              .startSpan();
      CompletionStage<T> stage;
      try (Scope scope = span.makeCurrent()) {
        stage = code.get();
      }
      // The call's outcome does not depend on this listener.
      stage.whenComplete((value, failure) -> end(span, failure));
      return stage;
    }

    private static void end(Span span, @Nullable Throwable failure) {
      if (failure != null) {
        boolean isWrapped = failure instanceof CompletionException && failure.getCause() != null;
        span.setStatus(StatusCode.ERROR).recordException(isWrapped ? failure.getCause() : failure);
      }
      span.end();
    }
  }

  /** Reads the two headers from their stored form. */
  private static final class Stored implements TextMapGetter<String> {
    @Override
    public Iterable<String> keys(String stored) {
      return List.of(PARENT, STATE);
    }

    @Override
    public @Nullable String get(@Nullable String stored, String header) {
      String[] parts = stored == null || stored.isEmpty() ? new String[0] : stored.split(" ", 2);
      int index = header.equals(PARENT) ? 0 : 1;
      return index < parts.length ? parts[index] : null;
    }
  }
}
