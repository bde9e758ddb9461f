package dev.troupe.node.metrics;

import dev.troupe.core.monitoring.Meters;
import dev.troupe.core.monitoring.Meters.Metric;
import dev.troupe.core.monitoring.Meters.Series;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.trace.Trace;
import dev.troupe.log.storage.Storage;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/** The Prometheus metrics of one node: those of {@link Monitoring}, and the JVM's. */
public final class Metrics {

  /** The content type of {@link #scrape}. */
  public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final PrometheusTextFormatWriter writer =
      PrometheusTextFormatWriter.builder().setIncludeCreatedTimestamps(false).build();
  private volatile Trace trace = Trace.none();
  private boolean scraped;

  /** Starts to serve this system's metrics. Its storage is set up before the system exists. */
  public void bindTo(ActorSystem<?> system) {
    var monitoring = Monitoring.get(system);
    trace = monitoring;
    registry.register(() -> snapshots(monitoring.meters()));
  }

  /**
   * Returns the storage with its fsyncs and writes counted.
   *
   * @param name the value of the {@code folder} label
   */
  public Storage counting(String name, Storage folder) {
    return new CountedStorage(
        folder,
        () -> trace.measure("disk-fsync", "folder", name),
        bytes -> trace.measure("disk-write", "folder", name, "bytes", bytes));
  }

  private static MetricSnapshots snapshots(Meters meters) {
    var snapshots = MetricSnapshots.builder();
    meters.all().stream()
        .collect(Collectors.groupingBy(series -> series.metric))
        .forEach((metric, series) -> snapshots.metricSnapshot(snapshot(metric, series)));
    return snapshots.build();
  }

  private static MetricSnapshot snapshot(Metric metric, List<Series> series) {
    var metadata = new MetricMetadata(metric.name().replace('.', '_'), metric.help());
    return metric.isCounter()
        ? new CounterSnapshot(
            metadata,
            series.stream()
                .map(it -> new CounterDataPointSnapshot(it.value(), labels(it), null, 0))
                .toList())
        : new GaugeSnapshot(
            metadata,
            series.stream()
                .map(it -> new GaugeDataPointSnapshot(it.value(), labels(it), null))
                .filter(point -> !Double.isNaN(point.getValue()))
                .toList());
  }

  private static Labels labels(Series series) {
    return Labels.of(series.metric.tags(), series.tagValues);
  }

  /** Returns all metrics in the Prometheus text format. */
  public synchronized byte[] scrape() {
    if (!scraped) {
      // JVM metrics need JMX, which costs a tenth of a node's startup time, so register them
      // lazily.
      JvmMetrics.builder().register(registry);
      scraped = true;
    }
    var out = new ByteArrayOutputStream();
    try {
      writer.write(out, registry.scrape());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }
}
