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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a new watch does with a key that is unreadable, or of another type. */
@Tag("slow")
class WatchedTypesTest {
  private static final Customer ADA = new Customer("1", "Ada", "London");

  record Flag(int percent) {}

  record Banner(String text) {}

  record Customer(String id, String name, String city) {}

  private final Simulation sim = Nodes.of(1, 3).start();
  private final List<CompletableFuture<?>> watches = new ArrayList<>();

  @AfterEach
  void noWatchHasEnded() {
    try (sim) {
      assertThat(watches).noneMatch(CompletableFuture::isDone);
    }
  }

  private <T> void put(int key, Class<T> type, T value) {
    await(sim, "n1", it -> it.keys(type).put("shop/" + key, value));
    sim.runFor(ofSeconds(1));
  }

  private void put(int key, String text) {
    put(key, String.class, text);
  }

  /** Returns the list to which the watch adds its maps. */
  private <T> List<Map<String, T>> watch(Class<T> type) {
    var seen = new ArrayList<Map<String, T>>();
    watches.add(
        call(
            sim,
            "n1",
            it -> it.keys(type).watch("shop/").runForeach(seen::add, it.protocol().system())));
    sim.runFor(ofSeconds(1));
    return seen;
  }

  @Test
  void watchEmitsNoMapWithoutAKeyThatItCouldNeverRead() {
    put(1, "{\"percent\":\"half\"}");
    var seen = watch(Flag.class);
    put(2, "{\"percent\":\"all\"}");
    put(3, "{\"ofAnotherType\":1}");
    put(1, "{\"percent\":50}");
    assertThat(seen).isEmpty();

    await(sim, "n1", it -> it.keys(String.class).delete("shop/2"));
    sim.runFor(ofSeconds(1));

    assertThat(seen).containsExactly(Map.of("1", new Flag(50)));
  }

  @Test
  void recordWithASyntaxErrorDoesNotLookAbsent() {
    put(1, "{\"percent\":50,}");
    put(2, "{name}, you save ten percent");
    var seen = watch(Flag.class);

    put(1, "{\"percent\":50}");

    assertThat(seen).containsExactly(Map.of("1", new Flag(50)));
  }

  @Test
  void watchDoesNotShowAKeyOfAnotherTypeAsARecordOfNulls() {
    record WithTypeHints(Map<String, Object> tags) {}
    put(1, Flag.class, new Flag(50));
    put(2, "{\"text\":\"Sale\",\"ofANewerBuild\":1}");
    put(3, WithTypeHints.class, new WithTypeHints(Map.of("id", 5L)));

    assertThat(watch(Banner.class)).containsExactly(Map.of("2", new Banner("Sale")));
  }

  @Test
  void recordsThatShareOnlyAnIdAreWatchedSeparately() {
    record Invoice(String id, String currency, long cents) {}
    var invoice = new Invoice("2", "EUR", 900);
    put(1, Customer.class, ADA);
    put(2, Invoice.class, invoice);

    assertThat(watch(Customer.class)).containsExactly(Map.of("1", ADA));
    assertThat(watch(Invoice.class)).containsExactly(Map.of("2", invoice));
  }

  @Test
  void recordThatSharesHalfOfItsFieldsIsUnreadableUnlessItLacksOnlyAnOptional() {
    record Quota(String id, String plan) {}
    record Tenant(String id, String name) {}
    record Seats(String id, int seats) {}
    record Noted(String id, Optional<String> note) {}
    put(1, Quota.class, new Quota("1", "gold"));

    assertThat(watch(Tenant.class)).isEmpty();
    assertThat(watch(Seats.class)).isEmpty();
    assertThat(watch(Noted.class)).containsExactly(Map.of("1", new Noted("1", Optional.empty())));
  }

  @Test
  void similarRecordAppearsNeitherWithANullNorAsAbsent() {
    record Supplier(String id, String name, String iban) {}
    put(1, Supplier.class, new Supplier("1", "Ada", "GB1"));
    var seen = watch(Customer.class);
    var problems = new ArrayList<String>();
    sim.node("n1").call("status", it -> problems.addAll(UnreadableData.of(it).list()));
    sim.runFor(ofSeconds(1));
    assertThat(seen).isEmpty();
    assertThat(problems).singleElement().asString().contains("shop/1", "iban", "Customer.city");

    put(1, Customer.class, ADA);

    assertThat(seen).containsExactly(Map.of("1", ADA));
  }

  @Test
  void annotationsAndCollectionsDoNotLetAnotherTypeAppear() {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sparse(String id, String name, String phone) {}
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Tolerant(String id, String name, String phone) {}
    record Aliased(String id, String name, @JsonAlias("email") String mail) {}
    record Team(String id, String name, List<String> members) {}
    put(1, Customer.class, ADA);

    for (Class<?> type : List.of(Sparse.class, Tolerant.class, Aliased.class, Team.class)) {
      assertThat(watch(type)).as(type.getSimpleName()).isEmpty();
    }
  }

  @Test
  void nestedRecordOfAnotherTypeDoesNotAppear() {
    record Stored(String id, Banner data) {}
    record Watched(String id, Customer data) {}
    put(1, Stored.class, new Stored("1", new Banner("Sale")));

    assertThat(watch(Watched.class)).isEmpty();
  }
}
