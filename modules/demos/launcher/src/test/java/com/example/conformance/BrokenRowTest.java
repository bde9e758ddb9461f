package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.monitoring.Meters;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs each row that works in the background, with a provider that rejects every call. Its requests
 * are still accepted and nothing audits their effects, so only Troupe itself can notice.
 */
@Tag("slow")
class BrokenRowTest {
  private static final String DATABASE = "jdbc:h2:mem:shared";

  /** After these few, no request causes a new failure. */
  private static final int REQUESTS = 12;

  /** The names in the metrics that report failed work. */
  private final Set<String> reported = new TreeSet<>();

  private final IdentityHashMap<ActorSystem<?>, Row.Service> services = new IdentityHashMap<>();
  private final Set<String> effects = new TreeSet<>();

  @ParameterizedTest
  @CsvSource({
    "saga,         checkout, 401 from saga",
    "choreography, order,    has not replied",
    "jobs,         receipts, queue 'receipts' has",
    "outbox,       receipts, outbox 'receipts' has",
    "view,         view,     view 'view' has"
  })
  void checkAndMetricsReportABrokenRow(String row, String name, String message) {
    assertThatThrownBy(() -> check(row, row).run(1)).hasMessageContaining(message);
    assertThat(reported).contains(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "choreography", "jobs", "outbox", "view"})
  void checkAndMetricsPassAWorkingRow(String row) {
    check(row, "").run(1);

    assertThat(reported).isEmpty();
    assertThat(effects).hasSizeGreaterThanOrEqualTo(REQUESTS);
  }

  @Test
  void checkPassesDeadLettersThatAreAllowed() {
    check("outbox", "outbox").allowStuckWork("receipts").run(1);
  }

  private ClusterCheck check(String name, String broken) {
    Row row = Rows.all().stream().filter(it -> it.name().equals(name)).findAny().orElseThrow();
    var requests = new AtomicInteger();
    var accepted = new AtomicInteger();
    return ClusterCheck.of(
            node ->
                Behaviors.setup(
                    context -> {
                      var host = new Host(context, new Ledger(DATABASE, broken));
                      services.put(context.getSystem(), row.start().apply(host).orElseThrow());
                      return Behaviors.empty();
                    }))
        .config("include required(classpath(\"conformance.conf\"))")
        .config("troupe.saga.owners { stock = n1, payments = n2, shipping = n3 }")
        .sqlDatabase("conformance.sql")
        .without(ClusterStage.values())
        .recoveryTimeout(Duration.ofSeconds(70))
        .onStart(sim -> sim.after(Duration.ofSeconds(30), () -> observe(sim)))
        .workload(
            List.of("ada"),
            (system, id) ->
                accepted.get() < REQUESTS
                    ? services
                        .get(system)
                        .request()
                        .apply(id + requests.incrementAndGet())
                        .thenRun(accepted::incrementAndGet)
                    : completedStage(id));
  }

  private void observe(Simulation sim) {
    for (SimulatedNode node : sim.nodes()) {
      node.call("metrics", system -> readMetrics(Monitoring.get(system).meters()));
    }
    sim.node("n1")
        .call(
            "effects", it -> services.get(it).read().apply(List.of()).thenAccept(effects::addAll));
    sim.after(Duration.ofSeconds(10), () -> observe(sim));
  }

  private void readMetrics(Meters meters) {
    for (String name : List.of("troupe.dead.letters", "troupe.failed.attempts")) {
      meters.positive(name).forEach(it -> reported.add(it.tagValues.get(1)));
    }
  }
}
