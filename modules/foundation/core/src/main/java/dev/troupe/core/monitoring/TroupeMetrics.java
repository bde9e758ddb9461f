package dev.troupe.core.monitoring;

import dev.troupe.core.monitoring.Meters.Series;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Publishes the metrics of Troupe's patterns and journals through Micrometer: {@code new
 * TroupeMetrics(system).bindTo(registry)}. This is the only class that needs {@code
 * micrometer-core}, which is an optional dependency.
 *
 * <p>Counters include what happened before the binding. The meters are removed when the actor
 * system terminates. Actor systems that run at the same time need separate registries.
 */
@API(status = API.Status.STABLE)
public final class TroupeMetrics implements MeterBinder {

  private final ActorSystem<?> system;

  /** Creates the binder for this actor system. */
  public TroupeMetrics(ActorSystem<?> system) {
    this.system = system;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    var counted = new LinkedHashMap<Meter.Id, List<Series>>();
    Monitoring.get(system)
        .meters()
        .subscribe(
            series -> {
              // A filter that drops a tag maps several series to the meter of the first.
              List<Series> parts = new CopyOnWriteArrayList<>(List.of(series));
              Meter meter = register(parts, registry);
              List<Series> earlier = counted.putIfAbsent(meter.getId(), parts);
              if (earlier != null) {
                earlier.add(series);
              }
              system.getWhenTerminated().thenRun(() -> registry.remove(meter));
            });
  }

  private static Meter register(List<Series> parts, MeterRegistry registry) {
    Series series = parts.getFirst();
    var metric = series.metric;
    Tags tags = Tags.empty();
    for (int i = 0; i < metric.tags().size(); i++) {
      tags = tags.and(metric.tags().get(i), series.tagValues.get(i));
    }
    return metric.isCounter()
        ? FunctionCounter.builder(
                metric.name(), parts, all -> all.stream().mapToDouble(Series::value).sum())
            .description(metric.help())
            .tags(tags)
            .register(registry)
        : Gauge.builder(metric.name(), series, Series::value)
            .description(metric.help())
            .tags(tags)
            .register(registry);
  }
}
