package dev.troupe.node.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.Wire;
import dev.troupe.core.node.TestNode;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Json;
import dev.troupe.management.endpoints.OutboxEndpoints;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Receipt.Refused;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of an outbox, and does about a dead letter. */
@Tag("slow")
class OutboxEndpointsTest {

  record Paid(String order) implements Wire {}

  private static final class Till extends EventSourcedBehavior<String, Paid, String> {
    Till() {
      super(PersistenceId.of("till", "1"));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, Paid, String> commandHandler() {
      return (state, order) -> Effect().persist(new Paid(order));
    }

    @Override
    public EventHandler<String, Paid> eventHandler() {
      return (state, paid) -> paid.order();
    }

    @Override
    public Set<String> tagsFor(Paid paid) {
      return Set.of("paid");
    }

    @Override
    public Optional<Integer> stashCapacity() {
      return Optional.of(Integer.MAX_VALUE);
    }
  }

  private Endpoints endpoints;

  private String ask(String method, String target) {
    var answer = endpoints.ask(method, target, new byte[0]).toCompletableFuture().join();
    return answer.status() + " " + Json.tree(answer);
  }

  private void await(String target, String told) throws InterruptedException {
    long end = System.nanoTime() + 20_000_000_000L;
    while (!ask("GET", target).contains(told)) {
      assertThat(System.nanoTime()).as(ask("GET", target)).isLessThan(end);
      Thread.sleep(20);
    }
  }

  @Test
  void deadLetterIsListedAndResolved(@TempDir Path folder) throws Exception {
    var config =
        ConfigFactory.parseString(
                """
                pekko.actor.provider = local
                pekko.persistence.journal.plugin = troupe.journal
                pekko.persistence.snapshot-store.plugin = troupe.snapshot-store
                troupe.journal.folder = "%s/journal"
                troupe.snapshot-store.folder = "%s/snapshots"
                """
                    .formatted(folder, folder))
            .withFallback(ConfigFactory.load());
    var kit = ActorTestKit.create(config);
    try {
      var node = new TestNode("n1", new TestNode.Directory(), 1);
      endpoints =
          Endpoints.none().with(OutboxEndpoints.ENDPOINTS, new OutboxEndpoints(kit.system()));
      assertThat(ask("GET", "/outboxes")).isEqualTo("200 {\"outboxes\":[]}");
      assertThat(ask("GET", "/outboxes/till")).startsWith("400").contains("not 'till'");
      kit.spawn(
          Behaviors.<Void>setup(
              context -> {
                Outbox.start(
                    context,
                    node,
                    "till",
                    "paid",
                    event -> Optional.of(((Paid) event.event()).order()),
                    (message, deadline) ->
                        CompletableFuture.completedStage(new Refused("no such order")));
                return Behaviors.empty();
              }));
      var till = kit.spawn(Behaviors.<String>setup(context -> new Till()));
      till.tell("17");
      till.tell("18");
      await("/outboxes/till/dead-letters", "\"behind\":1");
      assertThat(ask("GET", "/outboxes")).isEqualTo("200 {\"outboxes\":[\"till\"]}");
      assertThat(ask("GET", "/outboxes/till/dead-letters"))
          .contains(
              "\"key\":\"till|1\",\"sequence\":1,\"payload\":\"17\",\"why\":\"no such order\"");
      String letter = "/outboxes/till/dead-letters/till%7C1";
      assertThat(ask("POST", letter + "/revival"))
          .isEqualTo("200 {\"key\":\"till|1\",\"done\":\"it is sent again\"}");
      await("/outboxes/till/dead-letters", "\"payload\":\"17\"");
      assertThat(ask("POST", "/outboxes/till/redrive")).isEqualTo("200 {\"redriven\":1}");
      await("/outboxes/till/dead-letters", "\"payload\":\"17\"");
      assertThat(ask("DELETE", letter)).startsWith("400").contains("reason");
      assertThat(ask("DELETE", letter + "?why=refunded")).startsWith("200");
      await("/outboxes/till/dead-letters", "\"payload\":\"18\"");
      assertThat(ask("DELETE", letter + "?why=refunded")).startsWith("200");
      assertThat(ask("DELETE", letter + "?why=refunded")).startsWith("404");
      assertThat(ask("GET", "/outboxes/till"))
          .isEqualTo(
              "200 {\"lagMillis\":0,\"waiting\":0,\"inFlight\":0,\"sent\":0,\"deadLetters\":0}");
      assertThat(ask("POST", "/outboxes/till/reset")).isEqualTo("200 {\"reset\":true}");
      await("/outboxes/till/dead-letters", "\"payload\":\"17\"");
    } finally {
      kit.shutdownTestKit();
    }
  }
}
