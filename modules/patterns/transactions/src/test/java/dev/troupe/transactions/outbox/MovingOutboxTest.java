package dev.troupe.transactions.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.trace.Trace;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.example.FailoverOwners;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;

/** An outbox fails over from a lost node when all nodes share a journal. */
class MovingOutboxTest {

  private static final int INVOICES = 40;

  private final List<String> delivered = new ArrayList<>();
  private String place = "";

  /**
   * Pays invoices in sequence, and resumes after a restart. An event reads like {@code 7 on n1}.
   */
  private static final class Payer extends EventSourcedBehavior<String, String, Integer> {

    private final String place;

    Payer(String place) {
      super(PersistenceId.ofUniqueId("payer"));
      this.place = place;
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<String, String, Integer> commandHandler() {
      return (paid, next) ->
          paid < INVOICES ? Effect().persist(paid + 1 + " on " + place) : Effect().none();
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (before, paid) -> number(paid);
    }

    @Override
    public Set<String> tagsFor(String paid) {
      return Set.of("paid");
    }
  }

  private static int number(String paid) {
    return Integer.parseInt(paid.split(" ")[0]);
  }

  private Behavior<?> shop(String at, NodeContext node) {
    place = at;
    return Behaviors.setup(
        context -> {
          var payer = context.spawn(new Payer(at), "payer");
          context.watch(payer);
          Outbox.start(
              context,
              node,
              "paid-invoices",
              "paid",
              event -> Optional.of((String) event.event()),
              (message, deadline) -> {
                delivered.add(message.payload());
                return CompletableFuture.completedFuture(new Receipt.Taken());
              });
          return Behaviors.withTimers(
              timers -> {
                timers.startTimerWithFixedDelay("next", Duration.ofMillis(200));
                return Behaviors.receiveMessage(
                    next -> {
                      payer.tell("next");
                      return Behaviors.same();
                    });
              });
        });
  }

  private Behavior<?> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          FailoverOwners.start(
              context.getSystem(),
              List.of("shop"),
              home -> shop(node.id().name(), home),
              Trace.none());
          return Behaviors.empty();
        });
  }

  @Tag("slow")
  @SimulationTest(seeds = 2)
  void outboxFailsOverWithoutLosingMessages(long seed) {
    var sim =
        Simulation.seeded(seed)
            .nodes(3, this::node)
            .config(
                """
                pekko.actor.provider = cluster
                pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
                pekko.cluster.split-brain-resolver { active-strategy = static-quorum, static-quorum.quorum-size = 2, stable-after = 7s }
                pekko.persistence.journal.plugin = troupe.cluster-journal
                pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
                troupe.outbox.read-journal = troupe.cluster-read-journal
                troupe.replicated-log { heartbeat-interval = 500ms, min-election-timeout = 2s, max-election-timeout = 4s, lease = 1800ms }
                troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3], groups = 1 }
                """)
            .allowFailure(JournalFailureException.class);
    try (var world = sim.start()) {
      world.eventually(
          Duration.ofSeconds(60), "some are told", () -> delivered.size() > INVOICES / 4);
      String first = place;
      world.node(first).crash();
      world.eventually(
          Duration.ofMinutes(3),
          "all are told",
          () -> delivered.stream().anyMatch(it -> number(it) == INVOICES));
      assertThat(place).isNotEqualTo(first);
      assertThat(delivered.stream().distinct().map(MovingOutboxTest::number))
          .as("each was paid once: %s", delivered)
          .containsExactlyElementsOf(IntStream.rangeClosed(1, INVOICES).boxed().toList());
    }
  }
}
