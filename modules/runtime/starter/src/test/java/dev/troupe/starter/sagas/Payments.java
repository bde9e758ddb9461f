package dev.troupe.starter.sagas;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/** Three simulated nodes whose saga reserves and then charges, and the ledger of their calls. */
final class Payments implements AutoCloseable {
  static final String LEADER = "troupe.saga.placement = leader\n";
  static final String SPREAD = "troupe.saga.placement = spread\n";

  record Call(String step, int payment, String node) {}

  final Shop shop;
  final Simulation sim;
  final List<Call> ledger = new ArrayList<>();
  IntFunction<Duration> chargeTime = payment -> ofMillis(10);
  private int started;

  Payments(long seed, String settings, String... hosts) {
    shop = new Shop(seed, 3, "shop.closed = on\n" + settings);
    sim = shop.sim;
    host(hosts);
  }

  void host(String... nodes) {
    List.of(nodes).forEach(it -> sim.node(it).call("host", this::sagas));
    sim.runFor(ofSeconds(15));
  }

  private static boolean isDeclined(int payment) {
    return payment % 3 == 0;
  }

  Sagas<Integer> sagas(ActorSystem<?> system) {
    String node = JournalRuntime.in(system).node().id().name();
    var flow = new SagaFlow<>("payment", 1, Integer.class);
    flow.step("reserve", it -> ledger.add(new Call("reserve", it.data(), node)))
        .compensatedBy((it, result) -> ledger.add(new Call("release", it.data(), node)));
    flow.run(
            "charge",
            it -> {
              ledger.add(new Call("charge", it.data(), node));
              return Patterns.after(
                  chargeTime.apply(it.data()), system, () -> outcomeOf(it.data()));
            })
        .asPivot();
    return Transactions.get(system).sagas(flow);
  }

  /** The refusal is not conclusive, so it parks a saga whose charge may have run before. */
  private static CompletionStage<Integer> outcomeOf(int payment) {
    return isDeclined(payment)
        ? CompletableFuture.failedStage(new RejectedException("declined"))
        : CompletableFuture.completedStage(payment);
  }

  void start(int count) {
    shop.each(started, started + count, (system, it) -> sagas(system).start("p" + it, it));
    started += count;
  }

  /** Starts some sagas, and returns the nodes that make their first calls. */
  List<String> callers() {
    int first = started;
    start(24);
    sim.runFor(ofSeconds(1));
    return ledger.stream().filter(it -> it.payment() >= first).map(Call::node).distinct().toList();
  }

  List<Integer> calls(String step) {
    return ledger.stream()
        .filter(it -> it.step().equals(step))
        .map(Call::payment)
        .sorted()
        .toList();
  }

  /** Asks the leader of a journal group to hand over to a node. */
  void elect(int group, String node) {
    var key = ReplicatedLog.key(ClusterJournalSettings.group(group));
    for (var member : sim.nodes()) {
      member.call(
          "elect",
          system ->
              JournalRuntime.in(system)
                  .node()
                  .discovery()
                  .peers(key)
                  .tell(
                      member.id(),
                      new ReplicatedLog.TransferLeadership(
                          0, new NodeId(node), system.ignoreRef())));
    }
  }

  /** Elects a node, and gives the shards the time to follow. */
  void settleOn(String node) {
    elect(0, node);
    sim.runFor(ofSeconds(10));
  }

  /** Repeats all starts, and compares the outcomes with the ledger. */
  void assertEachRanOnce() {
    var all = IntStream.range(0, started).boxed().toList();
    var outcomes =
        shop.each(0, started, (system, it) -> sagas(system).run("p" + it, it, ofMinutes(5)));
    assertThat(all)
        .as("sagas with a wrong status")
        .noneMatch(it -> outcomes.get(it).status() != (isDeclined(it) ? COMPENSATED : COMPLETED));
    assertThat(calls("reserve")).isEqualTo(all);
    assertThat(calls("charge")).isEqualTo(all);
    assertThat(calls("release")).isEqualTo(all.stream().filter(Payments::isDeclined).toList());
  }

  @Override
  public void close() {
    shop.close();
  }
}
