package dev.troupe.coordination.extension;

import static dev.troupe.coordination.extension.Nodes.await;
import static dev.troupe.coordination.extension.Nodes.call;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.core.extension.UnreadableData;
import dev.troupe.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WatchCostTest {
  private static final int KEYS = 200;
  private static final AtomicInteger BUILT = new AtomicInteger();

  record Flag(int percent) {
    Flag {
      BUILT.incrementAndGet();
    }
  }

  record Banner(String text) {}

  record Customer(String id, String name, String city) {}

  record Invoice(String id, String currency, long cents) {}

  /** It is stored with type hints. */
  record Tags(Map<String, Object> tags) {}

  private static void put(Simulation sim, int key, String text) {
    await(sim, "n1", it -> it.keys(String.class).put("flag/" + key, text));
  }

  @Test
  void watchEmitsNoMapWithoutAKeyThatItCouldNeverRead() {
    List<Map<String, Flag>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      put(sim, 1, "{\"percent\":\"half\"}");
      var watch =
          call(
              sim,
              "n1",
              it ->
                  it.keys(Flag.class).watch("flag/").runForeach(seen::add, it.protocol().system()));
      sim.runFor(ofSeconds(1));
      put(sim, 2, "{\"percent\":\"all\"}");
      put(sim, 3, "{\"ofAnotherType\":1}");
      put(sim, 1, "{\"percent\":50}");
      sim.runFor(ofSeconds(1));
      assertThat(seen).isEmpty();

      await(sim, "n1", it -> it.keys(String.class).delete("flag/2"));
      sim.runFor(ofSeconds(1));

      assertThat(watch).isNotDone();
      assertThat(seen).containsExactly(Map.of("1", new Flag(50)));
    }
  }

  @Test
  void recordsThatShareOnlyAnIdAreWatchedSeparately() {
    var customer = new Customer("1", "Ada", "London");
    var invoice = new Invoice("2", "EUR", 900);
    List<Map<String, ?>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      await(sim, "n1", it -> it.keys(Customer.class).put("shop/1", customer));
      await(sim, "n1", it -> it.keys(Invoice.class).put("shop/2", invoice));
      for (Class<?> type : List.of(Customer.class, Invoice.class)) {
        var watch =
            call(
                sim,
                "n1",
                it -> it.keys(type).watch("shop/").runForeach(seen::add, it.protocol().system()));
        sim.runFor(ofSeconds(1));
        assertThat(watch).isNotDone();
      }

      assertThat(seen).isEqualTo(List.of(Map.of("1", customer), Map.of("2", invoice)));
    }
  }

  @Test
  void recordThatSharesHalfOfItsFieldsIsUnreadableUnlessItLacksOnlyAnOptional() {
    record Quota(String id, String plan) {}
    record Tenant(String id, String name) {}
    record Seats(String id, int seats) {}
    record Noted(String id, Optional<String> note) {}
    List<Map<String, ?>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      await(sim, "n1", it -> it.keys(Quota.class).put("shop/1", new Quota("1", "gold")));
      for (Class<?> type : List.of(Tenant.class, Seats.class, Noted.class)) {
        var watch =
            call(
                sim,
                "n1",
                it -> it.keys(type).watch("shop/").runForeach(seen::add, it.protocol().system()));
        sim.runFor(ofSeconds(1));
        assertThat(watch).isNotDone();
      }

      assertThat(seen).isEqualTo(List.of(Map.of("1", new Noted("1", Optional.empty()))));
    }
  }

  @Test
  void similarRecordAppearsNeitherWithANullNorAsAbsent() {
    record Supplier(String id, String name, String iban) {}
    var customer = new Customer("1", "Ada", "London");
    List<Map<String, Customer>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      await(
          sim, "n1", it -> it.keys(Supplier.class).put("shop/1", new Supplier("1", "Ada", "GB1")));
      var watch =
          call(
              sim,
              "n1",
              it ->
                  it.keys(Customer.class)
                      .watch("shop/")
                      .runForeach(seen::add, it.protocol().system()));
      sim.runFor(ofSeconds(1));
      assertThat(seen).isEmpty();
      var problems =
          await(
              sim,
              "n1",
              it ->
                  CompletableFuture.completedStage(
                      UnreadableData.of(it.protocol().system()).list()));
      assertThat(problems).asString().contains("shop/1", "iban", "Customer.city");

      await(sim, "n1", it -> it.keys(Customer.class).put("shop/1", customer));
      sim.runFor(ofSeconds(1));

      assertThat(seen).containsExactly(Map.of("1", customer));
      assertThat(watch).isNotDone();
    }
  }

  @Test
  void annotationsAndCollectionsDoNotLetAnotherTypeAppear() {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sparse(String id, String name, String phone) {}
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Tolerant(String id, String name, String phone) {}
    record Aliased(String id, String name, @JsonAlias("email") String mail) {}
    record Team(String id, String name, List<String> members) {}
    List<Map<String, ?>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      await(
          sim,
          "n1",
          it -> it.keys(Customer.class).put("shop/1", new Customer("1", "Ada", "London")));
      for (Class<?> type : List.of(Sparse.class, Tolerant.class, Aliased.class, Team.class)) {
        var watch =
            call(
                sim,
                "n1",
                it -> it.keys(type).watch("shop/").runForeach(seen::add, it.protocol().system()));
        sim.runFor(ofSeconds(1));
        assertThat(watch).isNotDone();
      }

      assertThat(seen).isEmpty();
    }
  }

  @Test
  void nestedRecordOfAnotherTypeDoesNotAppear() {
    record Stored(String id, Banner data) {}
    record Watched(String id, Customer data) {}
    List<Map<String, Watched>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      await(
          sim,
          "n1",
          it -> it.keys(Stored.class).put("shop/1", new Stored("1", new Banner("Sale"))));
      var watch =
          call(
              sim,
              "n1",
              it ->
                  it.keys(Watched.class)
                      .watch("shop/")
                      .runForeach(seen::add, it.protocol().system()));
      sim.runFor(ofSeconds(1));

      assertThat(seen).isEmpty();
      assertThat(watch).isNotDone();
    }
  }

  @Test
  void recordWithASyntaxErrorDoesNotLookAbsent() {
    List<Map<String, Flag>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      put(sim, 1, "{\"percent\":50,}");
      put(sim, 2, "{name}, you save ten percent");
      var watch =
          call(
              sim,
              "n1",
              it ->
                  it.keys(Flag.class).watch("flag/").runForeach(seen::add, it.protocol().system()));
      sim.runFor(ofSeconds(1));
      put(sim, 1, "{\"percent\":50}");
      sim.runFor(ofSeconds(1));

      assertThat(watch).isNotDone();
      assertThat(seen).containsExactly(Map.of("1", new Flag(50)));
    }
  }

  @Test
  void watchDoesNotShowAKeyOfAnotherTypeAsARecordOfNulls() {
    List<Map<String, Banner>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      await(sim, "n1", it -> it.keys(Flag.class).put("flag/1", new Flag(50)));
      await(sim, "n1", it -> it.keys(Tags.class).put("flag/3", new Tags(Map.of("id", 5L))));
      put(sim, 2, "{\"text\":\"Sale\",\"ofANewerBuild\":1}");
      var watch =
          call(
              sim,
              "n1",
              it ->
                  it.keys(Banner.class)
                      .watch("flag/")
                      .runForeach(seen::add, it.protocol().system()));
      sim.runFor(ofSeconds(1));

      assertThat(watch).isNotDone();
      assertThat(seen).containsExactly(Map.of("2", new Banner("Sale")));
    }
  }

  @Test
  void watchDecodesOnlyWhatHasChangedAndLeavesEarlierMapsAsTheyWere() {
    List<Map<String, Flag>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      IntStream.range(0, KEYS).forEach(key -> put(sim, key, "{\"percent\":0}"));
      var watch =
          call(
              sim,
              "n1",
              it ->
                  it.keys(Flag.class).watch("flag/").runForeach(seen::add, it.protocol().system()));
      sim.runFor(ofSeconds(1));
      BUILT.set(0);

      put(sim, 1, "{\"percent\":50}");
      put(sim, 2, "unreadable");
      await(sim, "n1", it -> it.keys(String.class).delete("flag/3"));
      sim.runFor(ofSeconds(1));

      assertThat(watch).isNotDone();
      assertThat(BUILT).hasValue(1);
      assertThat(seen.getLast())
          .hasSize(KEYS - 1)
          .containsEntry("1", new Flag(50))
          .containsEntry("2", new Flag(0))
          .doesNotContainKey("3");
      assertThat(seen.getFirst()).hasSize(KEYS).containsEntry("1", new Flag(0));
    }
  }
}
