package dev.troupe.benchmarks.peers.sagas;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.benchmarks.peers.contest.Clients;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One node of an application with {@code troupe.conf}, and its share of the clients. */
public final class SagaNode {

  static final List<String> STEPS = List.of("reserve", "charge", "ship");

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration BLOCKING_STEP = Duration.ofMillis(200);
  private static final int DATA_CHARACTERS = 2_048;

  private SagaNode() {}

  /** The argument is the application's settings. */
  public static void main(String[] arguments) {
    var transactions = Transactions.get(ApplicationJvm.system(arguments[0]));
    var orders = emptySagas(transactions);
    var blocking = blockingSagas(transactions);
    ChildJvm.serve(
        words ->
            switch (words[words.length - 1]) {
              case "waiting" ->
                  startWaiting(
                      approvals(transactions),
                      Integer.parseInt(words[1]),
                      Integer.parseInt(words[2]));
              case "approval" -> Clients.serve(words, client(approvals(transactions), () -> -1));
              case "blocking" -> Clients.serve(words, client(blocking, SagaNode::randomData));
              default -> Clients.serve(words, client(orders, () -> -1));
            });
  }

  /** Returns sagas of three empty steps. */
  public static Sagas<Integer> emptySagas(Transactions transactions) {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    STEPS.forEach(
        step -> flow.run(step, it -> CompletableFuture.completedStage(step)).leavingNothing());
    return transactions.sagas(flow);
  }

  private static Sagas<String> blockingSagas(Transactions transactions) {
    var flow = new SagaFlow<>("blocking", 1, String.class);
    STEPS.forEach(step -> flow.step(step, it -> Thread.sleep(BLOCKING_STEP)).leavingNothing());
    return transactions.sagas(flow);
  }

  private static String randomData() {
    var bytes = new byte[DATA_CHARACTERS * 3 / 4];
    ThreadLocalRandom.current().nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static <T> ClosedLoop.Client client(Sagas<T> sagas, Supplier<T> data) {
    return () ->
        sagas
                .run(UUID.randomUUID().toString(), data.get(), TIMEOUT)
                .toCompletableFuture()
                .get()
                .status()
            == SagaStatus.COMPLETED;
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
