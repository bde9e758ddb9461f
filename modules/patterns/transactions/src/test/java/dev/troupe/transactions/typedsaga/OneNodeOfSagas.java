package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofSeconds;

import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;

/** A simulated node that runs the flow which a test defines. */
abstract class OneNodeOfSagas {
  final List<String> calls = new ArrayList<>();
  final SagaFlow<Integer> flow = new SagaFlow<>("order", 1, Integer.class);
  Consumer<Transactions> participants = it -> {};
  Consumer<ActorSystem<?>> onStart = it -> {};
  String settings = "";
  Simulation sim;
  Sagas<Integer> sagas;

  /** Starts the node, and sagas whose keys and data are the numbers from 0. */
  void start(int count) {
    sim =
        Simulation.seeded(1)
            .config(settings)
            .node(
                "n1",
                node ->
                    Behaviors.setup(
                        context -> {
                          onStart.accept(context.getSystem());
                          participants.accept(Transactions.get(context.getSystem()));
                          sagas = Transactions.get(context.getSystem()).sagas(flow);
                          return Behaviors.empty();
                        }))
            .start()
            .runFor(ofSeconds(1));
    for (int i = 0; i < count; i++) {
      int number = i;
      call(sim, it -> sagas.start("" + number, number));
    }
    sim.runFor(ofSeconds(1));
  }

  @AfterEach
  void close() {
    sim.close();
  }

  /** Blocks like a client that ignores interrupts. */
  String slowly(Duration time, String what) {
    var reply = new CompletableFuture<String>();
    sim.after(time, () -> reply.complete(what));
    calls.add(reply.join());
    return what;
  }

  Saga.Standing after(Duration time, int number) {
    return (Saga.Standing)
        call(sim.runFor(time), it -> sagas.find("" + number).thenApply(Optional::orElseThrow));
  }
}
