package dev.troupe.node.endpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.TestNode;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.HintEndpoints;
import dev.troupe.management.endpoints.StoreBody;
import dev.troupe.management.endpoints.StoreEndpoints;
import dev.troupe.replication.hints.HintedStore;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.store.StoreSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The store's endpoints, on the only running node of a ring of two. */
@Tag("slow")
class StoreEndpointsTest {
  private static final Optional<String> NONE = Optional.empty();
  private static final Optional<String> ONE = Optional.of("one");

  private final ActorTestKit kit =
      ActorTestKit.create(
          EventSourcedBehaviorTestKit.config()
              .withFallback(ConfigFactory.parseString("pekko.actor.provider = local"))
              .withFallback(ConfigFactory.load()));
  private final TestNode.Directory directory = new TestNode.Directory();
  private final TestNode node = new TestNode("n1", directory, 1);
  private final StoreEndpoints endpoints =
      new StoreEndpoints(kit.system(), node, Optional.of(Duration.ofMillis(200)));
  private final HintEndpoints hints =
      new HintEndpoints(kit.system(), node, List.of(new NodeId("n1"), new NodeId("n2")));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void hintsOfUnknownNodeAreNotFound() {
    assertThatThrownBy(() -> hints.leftOver("n3"))
        .isInstanceOfSatisfying(
            RequestFailed.class, it -> assertThat(it.answer().status()).isEqualTo(404));
  }

  @Test
  void readOfTheHintsThatTimesOutSaysThatNothingWasDone() {
    node.discovery().announce(Hints.KEY, kit.<Hints.Command>createTestProbe().getRef());

    var response =
        hints.figures().exceptionally(RequestFailed::responseTo).toCompletableFuture().join();

    assertThat(response.status()).isEqualTo(503);
    assertThat(response.fields().get("error")).asString().contains("within 1 s: nothing was done");
  }

  /** The other home was there once: a new one counts when it knows what all others have. */
  private void start(String settings) {
    kit.stop(startBoth(settings));
    awaitAnswer(200, "targets", hints::figures);
  }

  private ActorRef<?> startBoth(String settings) {
    Config config =
        ConfigFactory.parseString(
                "troupe.store { nodes = [n1, n2], replication-factor = 2, timeout = 200ms, "
                    + settings
                    + " }")
            .withFallback(ConfigFactory.load());
    var store = StoreSettings.from(config);
    var others = HintsSettings.from(config);
    kit.spawn(HintedStore.create(node, store, others, false));
    var alone = awaitAnswer(503, "copying", () -> endpoints.get("no key", ONE));
    assertThat(alone.fields().get("copying")).isEqualTo(List.of("n1"));
    assertThat(hear(endpoints.partitions()).fields())
        .containsEntry("copying", 64)
        .containsEntry("from", List.of("n2"));
    var other = new TestNode("n2", directory, 2);
    var there = kit.spawn(HintedStore.create(other, store, others, false));
    kit.createTestProbe()
        .awaitAssert(
            Duration.ofSeconds(20),
            () -> {
              assertThat(Collections.frequency(node.traced(), "partition-copied"))
                  .isEqualTo(store.ring().partitions());
              return null;
            });
    assertThat(hear(endpoints.partitions()).fields())
        .containsEntry("copying", 0)
        .containsEntry("from", List.of());
    return there;
  }

  private Response awaitAnswer(
      int status, String naming, Supplier<CompletionStage<Response>> question) {
    return kit.createTestProbe()
        .awaitAssert(
            Duration.ofSeconds(20),
            () -> {
              var answer = hear(question.get());
              assertThat(answer.status()).isEqualTo(status);
              assertThat(answer.fields().get(naming)).isNotNull().isNotEqualTo(List.of());
              return answer;
            });
  }

  private static Response hear(CompletionStage<Response> answer) {
    try {
      return answer
          .exceptionally(RequestFailed::responseTo)
          .toCompletableFuture()
          .get(20, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private Response put(String key, String value, Optional<String> context, Optional<String> level) {
    return hear(endpoints.put(key, level, new StoreBody(value, context.orElse(""))));
  }

  @Test
  void siblingsAreAListAndAWriteWithTheirContextReplacesThem() {
    start("");
    assertThat(hear(endpoints.get("cart", ONE)).status()).isEqualTo(404);
    assertThat(put("cart", "milk", NONE, ONE).status()).isEqualTo(200);
    put("cart", "eggs", NONE, ONE);
    var both = hear(endpoints.get("cart", ONE));
    assertThat(both.fields().get("values")).isEqualTo(List.of("milk", "eggs"));
    var context = Optional.of((String) both.fields().get("context"));
    put("cart", "milk and eggs", context, ONE);
    assertThat(hear(endpoints.get("cart", ONE)).fields().get("values"))
        .isEqualTo(List.of("milk and eggs"));
  }

  @Test
  void deletedKeyIsNotFoundAndReturnsItsContext() {
    start("");
    put("cart", "milk", NONE, ONE);
    var context = Optional.of((String) hear(endpoints.get("cart", ONE)).fields().get("context"));
    assertThat(hear(endpoints.delete("cart", ONE, context)).status()).isEqualTo(200);
    var gone = hear(endpoints.get("cart", ONE));
    assertThat(gone.status()).isEqualTo(404);
    assertThat(gone.fields().get("values")).isEqualTo(List.of());
    assertThat((String) gone.fields().get("context")).startsWith("n1~");
  }

  @Test
  void writeThatMissesItsLevelHasUnknownOutcome() {
    start("");
    var few = put("cart", "milk", NONE, NONE);
    assertThat(few.status()).isEqualTo(504);
    assertThat((String) few.fields().get("error")).contains("may still become visible");
    assertThat(few.fields().get("acknowledged")).isEqualTo(List.of("n1"));
    assertThat(hear(endpoints.get("cart", NONE)).status()).isEqualTo(503);
    kit.createTestProbe()
        .awaitAssert(
            () -> {
              var targets = (List<?>) hear(hints.figures()).fields().get("targets");
              assertThat(targets.toString()).contains("target=n2, waiting=1");
              return null;
            });
  }

  @Test
  void contextOfAnotherKeyOrOneThatWasChangedIsABadRequest() {
    start("");
    put("cart", "milk", NONE, ONE);
    put("other", "ale", NONE, ONE);
    String context = (String) hear(endpoints.get("cart", ONE)).fields().get("context");
    for (String[] it :
        new String[][] {
          {"other", context}, {"cart", context.replace("=", "=9")}, {"cart", context + "0"}
        }) {
      assertThatExceptionOfType(BadRequest.class)
          .isThrownBy(() -> put(it[0], "bread", Optional.of(it[1]), ONE))
          .withMessageContaining("was not returned by a read of '" + it[0] + "'");
    }
    assertThat(put("cart", "milk, eggs", Optional.of(context), ONE).status()).isEqualTo(200);
    assertThat(hear(endpoints.get("cart", ONE)).fields().get("values"))
        .isEqualTo(List.of("milk, eggs"));
  }

  /** As reads gave it before there was one; it can as well be made up. */
  @Test
  void contextWithoutChecksumCannotHideFutureWrites() {
    startBoth("");
    put("cart", "milk", NONE, ONE);
    String context = (String) hear(endpoints.get("cart", ONE)).fields().get("context");
    String made = context.replaceAll("=.*", "=") + Long.MAX_VALUE;
    assertThat(put("cart", "eggs", Optional.of(made), ONE).status()).isEqualTo(200);
    assertThat(put("cart", "ale", NONE, ONE).status()).isEqualTo(200);
    var read = hear(endpoints.get("cart", ONE));
    assertThat(read.fields().get("values")).isEqualTo(List.of("eggs", "ale"));
    assertThat((String) read.fields().get("context")).contains("=3:");
  }

  @Test
  void invalidParametersAreBadRequests() {
    start("max-value-bytes = 10");
    assertThat(put("cart", "more than ten bytes", NONE, ONE).status()).isEqualTo(400);
    assertThatExceptionOfType(BadRequest.class)
        .isThrownBy(() -> endpoints.get("cart", Optional.of("most")))
        .withMessageContaining("one, zone, sloppy, quorum or all");
    assertThatExceptionOfType(BadRequest.class)
        .isThrownBy(() -> endpoints.delete("cart", ONE, Optional.of("x")))
        .withMessageContaining("not a valid context entry");
  }

  @Test
  void clusterWithoutStoreRejectsRequests() {
    var none = new StoreEndpoints(kit.system(), node, Optional.empty());
    assertThatExceptionOfType(RequestFailed.class)
        .isThrownBy(() -> none.get("cart", ONE))
        .matches(it -> it.answer().status() == 400)
        .withMessageContaining("troupe.store.nodes is empty");
    assertThatExceptionOfType(RequestFailed.class)
        .isThrownBy(() -> new HintEndpoints(kit.system(), node, List.of()).figures())
        .matches(it -> it.answer().status() == 400)
        .withMessageContaining("troupe.store.nodes is empty");
  }
}
