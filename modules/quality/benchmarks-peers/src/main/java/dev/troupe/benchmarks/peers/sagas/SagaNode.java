package dev.troupe.benchmarks.peers.sagas;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.benchmarks.results.Usage;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** One node of an application with {@code troupe.conf}, and its share of the clients. */
public final class SagaNode {

  static final List<String> STEPS = List.of("reserve", "charge", "ship");

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static Measured lastRound;

  private SagaNode() {}

  /** The argument is the application's settings. */
  public static void main(String[] arguments) {
    var transactions = Transactions.get(ApplicationJvm.system(arguments[0]));
    var flow = new SagaFlow<>("order", 1, Integer.class);
    STEPS.forEach(
        step -> flow.run(step, it -> CompletableFuture.completedStage(step)).leavingNothing());
    var definition = SagaDefinition.named("definition", 1);
    STEPS.forEach(step -> definition.step(Step.of("services", step).leavingNothing()));
    transactions.service(
        "services", Integer.class, (call, data) -> CompletableFuture.completedStage(data));
    var orders = transactions.sagas(flow);
    var defined = transactions.sagas(Integer.class, definition.build());
    ChildJvm.serve(
        words ->
            switch (words[words.length - 1]) {
              case "waiting" ->
                  startWaiting(
                      approvals(transactions),
                      Integer.parseInt(words[1]),
                      Integer.parseInt(words[2]));
              case "approval" -> serve(words, client(approvals(transactions)));
              case "SagaDefinition" -> serve(words, client(defined));
              default -> serve(words, client(orders));
            });
  }

  private static ClosedLoop.Client client(Sagas<Integer> sagas) {
    return () ->
        sagas.run(UUID.randomUUID().toString(), -1, TIMEOUT).toCompletableFuture().get().status()
            == SagaStatus.COMPLETED;
  }

  /** Executes the commands that both systems have. */
  static double serve(String[] words, ClosedLoop.Client order) throws Exception {
    return switch (words[0]) {
      case "once" -> order.ask() ? 1 : 0;
      case "run" -> {
        var clients = Collections.nCopies(Integer.parseInt(words[1]), order);
        lastRound = ClosedLoop.run(clients, Duration.ofSeconds(Long.parseLong(words[2])));
        yield lastRound.requireNoFailures().perSecond();
      }
      case "p99" -> lastRound.millis(0.99);
      case "heap" -> Usage.heapBytes() / 1e6;
      default -> throw new IllegalArgumentException(words[0]);
    };
  }

  /** Returns sagas that wait for a signal, unless their data is negative. */
  private static Sagas<Integer> approvals(Transactions transactions) {
    var flow = new SagaFlow<>("approval", 1, Integer.class);
    flow.await(new Signal<>("approval", Boolean.class), Duration.ofDays(30))
        .onlyIf(it -> it.data() >= 0);
    return transactions.sagas(flow);
  }

  private static double startWaiting(Sagas<Integer> approvals, int first, int end) {
    for (int from = first; from < end; from += 500) {
      var batch =
          new ArrayList<>(IntStream.range(from, Math.min(end, from + 500)).boxed().toList());
      while (!batch.isEmpty()) { // A full shard rejects starts.
        var starts =
            batch.stream()
                .map(
                    it ->
                        approvals
                            .start(new UUID(0x9E3779B97F4A7C15L * it, it).toString(), it)
                            .handle((done, failure) -> failure == null ? it : -1)
                            .toCompletableFuture())
                .toList();
        batch.removeAll(starts.stream().map(CompletableFuture::join).toList());
      }
    }
    return end - first;
  }
}
