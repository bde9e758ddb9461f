package dev.troupe.starter;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaOrchestrator;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.twophase.Resource;
import dev.troupe.transactions.twophase.TwoPhase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The actor protocols without an extension make no call in a restored copy either. */
@Tag("slow")
class PausedProtocolsTest {
  @TempDir private Path folder;
  private final List<String> calls = new ArrayList<>();
  private boolean isRestored;

  @Test
  void lowLevelSagaContinuesOnlyAfterThePromotion() {
    var order = SagaDefinition.named("order", 1).pivot(Step.of("bank", "charge")).build();
    Behavior<Participant.Perform> bank =
        Behaviors.receiveMessage(
            it -> {
              calls.add(it.what());
              if (isRestored) {
                it.replyTo().tell(new Participant.Done(it.key(), Facts.NONE));
              }
              return Behaviors.same();
            });

    assertCallsAfterPromotion(
        "charge",
        (context, node) -> {
          var participant = context.spawn(bank, "bank");
          context.watch(participant);
          node.discovery().announce(Participant.key("bank"), participant);
          var settings = SagaSettings.from(context.getSystem().settings().config());
          var sagas = SagaOrchestrator.create(node, settings, Definitions.of(order));
          var orchestrator = context.spawn(sagas, "sagas");
          context.watch(orchestrator);
          if (!isRestored) {
            var id = new RequestKey("ada", 1);
            var start = new Saga.Start(id, "order", Facts.NONE, context.getSystem().ignoreRef());
            context.scheduleOnce(ofSeconds(18), orchestrator, start);
          }
        });
  }

  @Test
  void preparedBranchIsCommittedOnlyAfterThePromotion() {
    var database =
        new Resource() {
          @Override
          public CompletionStage<Vote> prepare(String branch, List<String> keys, String what) {
            return completedStage(new Commit());
          }

          @Override
          public CompletionStage<?> commit(String branch) {
            calls.add("commit");
            return isRestored
                ? completedStage(branch)
                : CompletableFuture.failedStage(new IOException("the database is down"));
          }

          @Override
          public CompletionStage<?> rollback(String branch) {
            return completedStage(calls.add("rollback"));
          }
        };

    assertCallsAfterPromotion(
        "commit",
        (context, node) -> {
          var transactions = TwoPhase.start(context, node, database);
          var orders = List.of(new TwoPhase.Order(node.id(), List.of("ada"), "pay"));
          var system = context.getSystem();
          if (!isRestored) {
            system
                .scheduler()
                .scheduleOnce(
                    ofSeconds(18), () -> transactions.run("t", orders), system.executionContext());
          }
        });
  }

  /** Backs the application up while it retries this call. */
  private void assertCallsAfterPromotion(
      String call, BiConsumer<ActorContext<?>, NodeContext> application) {
    try (Simulation sim =
        Simulation.seeded(1)
            .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1]")
            .config("troupe.saga.owners.bank = n1")
            .nodes(
                1,
                node ->
                    Behaviors.setup(
                        context -> {
                          application.accept(context, node);
                          return Behaviors.empty();
                        }))
            .start()) {
      sim.eventually(ofMinutes(1), "the first call", () -> calls.contains(call));
      Path file = folder.resolve("base.gz");
      await(sim, it -> JournalAdmin.get(it).backup(file));
      var covered = await(sim, it -> JournalAdmin.get(it).backupCoverage(file));
      SimulatedNode node = sim.node("n1");
      node.crash();
      node.disk().replace();
      calls.clear();
      isRestored = true;

      node.configure(
          "troupe.cluster-journal { restore-from = \"%s\", restore-to = \"%s\" }"
              .formatted(file, covered.periods().getLast().until()));
      node.restart();
      sim.runFor(ofMinutes(5));
      assertThat(calls).isEmpty();

      await(sim, it -> JournalAdmin.get(it).promote());
      sim.runFor(ofMinutes(1));
      assertThat(calls).containsExactly(call);
    }
  }

  private static <T> T await(Simulation sim, Function<ActorSystem<?>, CompletionStage<T>> request) {
    var started = new CompletableFuture<ActorSystem<?>>();
    var reply = started.thenCompose(request);
    sim.node("n1").call("request", started::complete);
    sim.eventually(ofMinutes(2), "a reply", reply::isDone);
    return reply.join();
  }
}
