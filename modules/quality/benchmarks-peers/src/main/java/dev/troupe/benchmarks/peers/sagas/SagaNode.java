package dev.troupe.benchmarks.peers.sagas;

import com.typesafe.config.ConfigFactory;
import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.peers.journal.Load;
import dev.troupe.benchmarks.results.Usage;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One node of an application with {@code troupe.conf}, and its share of the clients. */
public final class SagaNode {

  static final List<String> STEPS = List.of("reserve", "charge", "ship");

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private SagaNode() {}

  /** The argument is the application's settings. */
  public static void main(String[] arguments) {
    var config =
        ConfigFactory.parseString("include required(classpath(\"troupe.conf\"))\n" + arguments[0]);
    var transactions =
        Transactions.get(
            ActorSystem.create(Behaviors.empty(), "sagas", ConfigFactory.load(config)));
    var flow = new SagaFlow<>("order", 1, Integer.class);
    STEPS.forEach(
        step -> flow.run(step, it -> CompletableFuture.completedStage(step)).leavingNothing());
    var orders = transactions.sagas(flow);
    ClosedLoop.Client order =
        () ->
            orders
                    .run(UUID.randomUUID().toString(), 1, TIMEOUT)
                    .toCompletableFuture()
                    .get()
                    .status()
                == SagaStatus.COMPLETED;
    ChildJvm.serve(
        words ->
            words[0].equals("wait")
                ? startWaiting(transactions, Integer.parseInt(words[1]), Integer.parseInt(words[2]))
                : serve(words, order));
  }

  /** Executes the commands that both systems have. */
  static double serve(String[] words, ClosedLoop.Client order) throws Exception {
    return switch (words[0]) {
      case "once" -> order.ask() ? 1 : 0;
      case "run" -> {
        var clients = Collections.nCopies(Integer.parseInt(words[1]), order);
        yield Load.perSecond(clients, Duration.ofSeconds(Long.parseLong(words[2])));
      }
      case "heap" -> Usage.heapBytes() / 1e6;
      default -> throw new IllegalArgumentException(words[0]);
    };
  }

  /** Starts sagas that each change a key of their own at a participant, and then wait. */
  private static double startWaiting(Transactions transactions, int first, int end) {
    var seats =
        transactions
            .participant("seats", Integer.class, Integer.class)
            .statePer("seat-%08d"::formatted, 0)
            .action("book", (count, seat) -> count + 1)
            .start();
    var flow = new SagaFlow<>("approval", 1, Integer.class);
    flow.step(Step.of("seats", "book").leavingNothing());
    flow.await(new Signal<>("approval", Boolean.class), Duration.ofDays(30));
    var approvals = transactions.sagas(flow);
    for (int from = first; from < end; from += 500) {
      var batch =
          new ArrayList<>(IntStream.range(from, Math.min(end, from + 500)).boxed().toList());
      while (!batch.isEmpty()) { // A full shard rejects starts.
        var starts =
            batch.stream()
                .map(
                    it ->
                        approvals
                            .start("%08d".formatted(it), it)
                            .handle((done, failure) -> failure == null ? it : -1)
                            .toCompletableFuture())
                .toList();
        batch.removeAll(starts.stream().map(CompletableFuture::join).toList());
      }
    }
    return seats.state("seat-%08d".formatted(0)).toCompletableFuture().join();
  }
}
