package dev.troupe.core.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.Troupe;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MonitoringTest {

  private final ActorTestKit kit = ActorTestKit.create();
  private final Monitoring trace = Monitoring.get(kit.system());
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private void bind() {
    new TroupeMetrics(kit.system()).bindTo(registry);
  }

  private double count(String name, String... tags) {
    return registry.get(name).tags(tags).functionCounter().count();
  }

  private double gauge(String name, String... tags) {
    return registry.get(name).tags(tags).gauge().value();
  }

  @Test
  void counterKeepsItsTotalWhenAFilterDropsATag() {
    registry.config().meterFilter(MeterFilter.ignoreTags("outcome"));
    trace.measure("job-finished", "outcome", "failed");
    bind();
    trace.measure("job-finished", "outcome", "completed");
    trace.measure("job-finished", "outcome", "completed");

    assertThat(count("troupe.jobs")).isEqualTo(3);
  }

  @Test
  void alertingEventIsCountedFromZero() {
    bind();
    assertThat(count("troupe.events", "what", "saga-parked")).isZero();
  }

  @Test
  void extensionsTraceLogsThroughSlf4jAndCounts() {
    bind();
    var node = Troupe.get(kit.system()).node();

    LoggingTestKit.error("Saga shop/1 is parked: no {} refund. Fix the cause")
        .withLoggerName("dev.troupe.event.saga-parked")
        .expect(
            kit.system(),
            () -> {
              node.trace().emit("saga-parked", "saga", "shop/1", "reason", "no {} refund");
              return null;
            });
    node.trace().measure("retry", "dependency", "bank");

    assertThat(count("troupe.events", "what", "saga-parked")).isEqualTo(1);
    assertThat(count("troupe.dependency.retries", "dependency", "bank")).isEqualTo(1);
  }

  @Test
  void counterIncludesWhatHappenedBeforeTheBinding() {
    trace.emit("hints-replayed", "target", "n2", "hints", 3);
    bind();
    trace.emit("hints-replayed", "target", "n2", "hints", 4L);
    trace.emit("hints-replayed", "target", "n2", "hints", "not a number");

    assertThat(count("troupe.store.hints.replayed", "target", "n2")).isEqualTo(7);
  }

  @Test
  void leadersGaugesHaveNoValueAfterItStepsDown() {
    bind();
    trace.measure("group-status", "group", "a", "leading", 1, "margin", 1);
    trace.measure("follower-status", "group", "a", "follower", "n2", "lag", 5);
    trace.measure("follower-status", "group", "b", "follower", "n2", "lag", 6);

    trace.emit("stepped-down", "group", "a");
    trace.measure("group-status", "group", "a", "leading", 0);

    assertThat(gauge("troupe.leading", "group", "a")).isZero();
    assertThat(gauge("troupe.group.quorum.margin", "group", "a")).isNaN();
    assertThat(gauge("troupe.group.follower.lag", "group", "a")).isNaN();
    assertThat(gauge("troupe.group.follower.lag", "group", "b")).isEqualTo(6);
  }

  @Test
  void seriesAreBoundedAndCountersKeepTheirTotal() {
    bind();
    for (int i = 0; i < Meters.MAX_SERIES + 500; i++) {
      trace.measure("retry", "dependency", "d" + i);
      trace.measure("peer-status", "peer", "p" + i, "healthy", 1);
    }

    var retries = registry.get("troupe.dependency.retries").functionCounters();
    assertThat(retries).hasSize(Meters.MAX_SERIES + 1);
    assertThat(retries.stream().mapToDouble(FunctionCounter::count).sum())
        .isEqualTo(Meters.MAX_SERIES + 500);
    assertThat(count("troupe.dependency.retries", "dependency", "other")).isEqualTo(500);
    assertThat(registry.get("troupe.peer.healthy").gauges()).hasSize(Meters.MAX_SERIES);
  }

  @Test
  void metersAreRemovedWhenTheSystemTerminates() {
    var removed = new CompletableFuture<Meter>();
    registry.config().onMeterRemoved(removed::complete);
    bind();
    trace.measure("retry", "dependency", "bank");
    assertThat(removed).isNotDone();

    kit.shutdownTestKit();

    assertThat(removed).succeedsWithin(Duration.ofSeconds(20));
  }

  @Test
  void registryThatRejectsAMeterDoesNotFailTheEmitter() {
    registry.gauge("troupe.store.repaired.keys", 1); // Troupe's is a counter
    bind();

    trace.emit("homes-settled", "brought", 1, "sent", 2);

    assertThat(count("troupe.events", "what", "homes-settled")).isEqualTo(1);
  }
}
