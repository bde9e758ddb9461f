package dev.troupe.core.monitoring;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Makes each attempt of a saga's step or of a job an OpenTelemetry span. The trace context of the
 * code that starts the saga or enqueues the job is stored with it, so its attempts belong to that
 * trace on any node and after any restart. So is what the application's propagators add, such as
 * baggage, up to 1,024 bytes in all. This is the only class that needs {@code opentelemetry-api},
 * which is an optional dependency.
 *
 * <p>A span is named like {@code saga order/charge} or {@code job mail}, has the attributes {@code
 * troupe.item}, {@code troupe.step} and {@code troupe.attempt}, and records the exception of a
 * failure. What an attempt calls or enqueues joins the trace, and so do the warnings about its
 * failure. An attempt begins a trace of its own if the caller had no span, as for a schedule, or if
 * it calls a service on another node than its saga's. Participants, outboxes and views have no
 * spans.
 *
 * <p>Baggage is written to the journal and its backups, so keep secrets out of it. A header that
 * does not fit is omitted, so put anything that a step depends on in the saga's data. A saga also
 * omits the headers if they would take its data across 4 kB or 64 kB, and omits the trace too
 * within about 60 bytes of its size limit.
 */
@API(status = API.Status.STABLE)
public final class TroupeTracing {
  private static final List<String> TRACED_KINDS = List.of("saga", "service", "job");

  private TroupeTracing() {}

  /** Call it on every node, before the node starts its sagas and workers. */
  public static void install(ActorSystem<?> system, OpenTelemetry telemetry) {
    // The W3C context is always stored, so that nodes with other propagators continue the trace.
    var propagator =
        TextMapPropagator.composite(
            telemetry.getPropagators().getTextMapPropagator(),
            W3CTraceContextPropagator.getInstance());
    Monitoring.get(system)
        .use(new OpenTelemetrySpans(telemetry.getTracer("dev.troupe"), propagator));
  }

  private record OpenTelemetrySpans(Tracer tracer, TextMapPropagator propagator) implements Spans {
    @Override
    public Optional<String> current() {
      var headers = new TreeMap<String, String>();
      propagator.inject(Context.current(), headers, (any, name, value) -> headers.put(name, value));
      return StoredContext.write(headers);
    }

    @Override
    public <T> CompletionStage<T> around(
        Subject call, Function<Executor, CompletionStage<T>> code) {
      if (!TRACED_KINDS.contains(call.kind())) {
        return Spans.NONE.around(call, code);
      }
      Context parent =
          propagator.extract(
              Context.root(), StoredContext.read(call.trace().orElse("")), new Headers());
      Span span =
          tracer
              .spanBuilder(call.kind() + " " + call.name())
              .setParent(parent)
              .setSpanKind(SpanKind.CONSUMER)
              .setAttribute("troupe.item", call.item())
              .setAttribute("troupe.step", call.step())
              .setAttribute("troupe.attempt", call.attempt())
              .startSpan();
      Context context = parent.with(span);
      CompletionStage<T> stage = context.wrapFunction(code).apply(task -> context.wrap(task).run());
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

  private static final class Headers implements TextMapGetter<Map<String, String>> {
    @Override
    @SuppressWarnings("deprecation") // It is abstract in older versions of OpenTelemetry.
    public Iterable<String> keys(Map<String, String> headers) {
      return headers.keySet();
    }

    @Override
    public @Nullable String get(@Nullable Map<String, String> headers, String name) {
      return headers == null ? null : headers.get(name);
    }
  }
}
