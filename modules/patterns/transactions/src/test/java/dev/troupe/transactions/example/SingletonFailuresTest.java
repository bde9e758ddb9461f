package dev.troupe.transactions.example;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.resilience.Guard;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.transactions.example.Shop.Order;
import dev.troupe.transactions.outbox.Outbox;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What the callers and the operator of the shop see when its singletons have trouble. */
@Tag("slow")
class SingletonFailuresTest {

  private static SimulationBuilder twoNodes(String journalNodes) {
    return Simulation.seeded(1)
        .config(
            """
            pekko.actor.provider = cluster
            pekko.persistence.journal.plugin = troupe.cluster-journal
            pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
            troupe.voters = [n1, n2]
            troupe.saga.shards = 1
            troupe.replicated-log { heartbeat-interval = 500ms, min-election-timeout = 2s, max-election-timeout = 4s, lease = 1800ms }
            troupe.cluster-journal { nodes = [%s], groups = 1 }
            """
                .formatted(journalNodes))
        .allowFailure(JournalFailureException.class)
        .nodes(
            2,
            node ->
                Behaviors.setup(
                    context -> {
                      Shop.stock(context.getSystem());
                      Shop.orders(context.getSystem());
                      Shop.sagas(context.getSystem());
                      outbox(context.getSystem());
                      return Behaviors.empty();
                    }));
  }

  private static Outbox outbox(ActorSystem<?> system) {
    return Shop.receipts(
        system,
        (id, sold) -> {
          throw new RejectedException("no address");
        });
  }

  /** Returns the result of a request, or its failure. */
  private static Object call(
      Simulation sim, String node, Function<ActorSystem<?>, CompletionStage<?>> request) {
    var outcome = new CompletableFuture<Object>();
    sim.node(node)
        .call(
            "request",
            system ->
                request
                    .apply(system)
                    .handle((value, e) -> outcome.complete(e == null ? value : Guard.cause(e))));
    sim.eventually(ofMinutes(3), "a reply", outcome::isDone);
    return outcome.join();
  }

  @Test
  void withoutAJournalEachAttemptLogsOneErrorAndRequestsSayWhetherTheyHadAnEffect() {
    var logged = new ListAppender<ILoggingEvent>();
    var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    Level level = root.getLevel();
    logged.start();
    root.addAppender(logged);
    root.setLevel(Level.ERROR);
    // The first attempt fails when a recovery has waited 90 s for the journal to start.
    try (var sim = twoNodes("node-n1, node-n2, node-n3").start().runFor(ofSeconds(110))) {
      var errors = logged.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
      assertThat(call(sim, "n2", it -> outbox(it).status()))
          .isInstanceOf(UnavailableException.class);
      assertThat(call(sim, "n2", it -> outbox(it).retryAll()))
          .isInstanceOf(OutcomeUnknownException.class);
      assertThat(call(sim, "n2", it -> outbox(it).retry("o1")))
          .isInstanceOf(OutcomeUnknownException.class);
      assertThat(call(sim, "n2", it -> outbox(it).deadLetterQueue().confirmed().retryAll()))
          .isInstanceOf(OutcomeUnknownException.class);
      assertThat(errors).isNotEmpty().allMatch(it -> it.contains("until [node-n3]"));
    } finally {
      root.detachAppender(logged);
      root.setLevel(level);
    }
  }

  @Test
  void everyNodeListsAllDeadLetters() {
    try (var sim =
        twoNodes("node-n1")
            .config("troupe.cluster-journal.replication-factor = 1")
            .start()
            .runFor(ofSeconds(1))) {
      for (int i = 0; i < 30; i++) {
        var order = new Order("o" + i, "ada", "anvil", 1, 1);
        call(sim, "n1", it -> Shop.place(it, order));
      }
      sim.runFor(ofSeconds(3));
      for (String node : List.of("n1", "n2")) {
        assertThat((List<?>) call(sim, node, it -> outbox(it).deadLetters()))
            .hasSize(30)
            .doesNotHaveDuplicates();
      }
    }
  }
}
