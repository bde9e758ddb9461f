package dev.troupe.consensus.extension;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Codecs;
import dev.troupe.core.codec.Decoded;
import dev.troupe.core.codec.IncrementalCodec;
import dev.troupe.core.codec.Migrations;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.simulation.sweep.SweepProperties;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Runs the same random commands on a state that is converted incrementally and on one that is not.
 */
@Tag("slow")
@Tag("sweep")
class IncrementalStatePropertyTest {
  private static final int STEPS = 40;
  private static final List<String> TEXTS =
      List.of("", "a", "\"},{[", "back\\", "\\\",", "żółć 😀", "line\n", "ada@troupe.dev");

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({@JsonSubTypes.Type(Card.class), @JsonSubTypes.Type(Cash.class)})
  sealed interface Payment {}

  record Card(BigDecimal amount, Instant at) implements Payment {}

  record Cash(DayOfWeek day, List<Integer> coins) implements Payment {}

  static final class Bean {
    public int count;
  }

  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record Order(String text, List<Payment> payments, Optional<Bean> bean) {}

  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  record Tenant(Map<String, Order> openOrders, List<Order> pastOrders) {}

  record State(
      Map<String, Tenant> tenants,
      SortedMap<String, Long> totals,
      PSortedMap<Integer, String> names,
      Set<String> tags,
      List<List<Integer>> rows,
      List<Bean> beans,
      Map<String, Object> untyped) {}

  private static final class ToVersion2 extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int from, JsonNode json) {
      return json;
    }
  }

  private static Codec<State> version1;
  private static Codec<State> version2;
  private static ActorTestKit kit;

  @BeforeAll
  static void createCodecs() {
    kit = ActorTestKit.create();
    version1 =
        new RecordTypes<>(Codecs.get(kit.system()), new Commands(0).initial(), List.of()).state;
    version2 =
        new Codec<>(
            version1.mapper(),
            version1.type(),
            version1.use(),
            Migrations.of(version1.type(), new ToVersion2()),
            version1.initial());
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  static LongStream seeds() {
    return SweepProperties.seed()
        .map(LongStream::of)
        .orElseGet(() -> LongStream.rangeClosed(1, Long.getLong("troupe.seeds", 12)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void incrementalResultEqualsTheFullOne(long seed) {
    var codec = seed % 2 == 0 ? version1 : version2;
    var incremental = new IncrementalCodec<>(codec);
    var random = new Random(seed);
    String json = codec.encode(new Commands(seed).initial()).json();
    var leader = incremental.decode(json, Optional.empty());
    var follower = incremental.decode(json, Optional.empty());
    int reuses = 0;

    for (int step = 0; step < STEPS; step++) {
      long commands = random.nextLong();
      var before = leader;
      var tags = List.copyOf(before.decoded().value().tags());
      var next = new Commands(commands).applyTo(before.decoded().value());
      var full = codec.decode(json);
      var expected = new Commands(commands).applyTo(full.value());
      if (random.nextInt(5) == 0) { // The commands are rejected.
        leader = incremental.decode(json, Optional.of(before));
      } else {
        var stored = attempt(() -> incremental.replace(before, next));
        assertThat(stored.map(it -> it.decoded().json()))
            .as("step %d", step)
            .isEqualTo(attempt(() -> full.replaceWith(expected)).map(Decoded::json));
        json = stored.orElse(before).decoded().json();
        leader = stored.isPresent() ? stored.get() : incremental.decode(json, Optional.of(before));
      }
      assertThat(describe(codec, leader.decoded())).isEqualTo(describe(codec, codec.decode(json)));
      reuses += sharesAnElement(tags, leader.decoded().value().tags()) ? 1 : 0;

      if (random.nextBoolean()) {
        follower = incremental.decode(json, Optional.of(follower));
        assertThat(describe(codec, follower.decoded()))
            .isEqualTo(describe(codec, leader.decoded()));
        new Commands(random.nextLong()).applyTo(follower.decoded().value());
      }
    }
    assertThat(reuses).as("steps that have used the cache").isGreaterThan(STEPS / 2);
  }

  private static <T> Optional<T> attempt(Supplier<T> write) {
    return Callbacks.call(
        () -> Optional.of(write.get()),
        failure -> {
          assertThat(failure).isInstanceOf(IllegalArgumentException.class);
          return Optional.empty();
        });
  }

  @SuppressWarnings("ReferenceEquality") // a parsed element would be equal too
  private static boolean sharesAnElement(List<?> before, Set<?> after) {
    return after.stream().anyMatch(one -> before.stream().anyMatch(other -> one == other));
  }

  private static List<Object> describe(Codec<State> codec, Decoded<State> decoded) {
    State state = decoded.value();
    return List.of(
        codec.encode(state).json(),
        decoded.version(),
        decoded.loss(),
        Stream.of(state.tenants(), state.totals(), state.names(), state.tags(), state.rows())
            .map(Object::getClass)
            .toList());
  }

  /** Changes a state by copying it, in place, or both. The changes depend only on the seed. */
  private static final class Commands {
    private final Random random;

    Commands(long seed) {
      random = new Random(seed);
    }

    State initial() {
      var totals = new TreeMap<String, Long>();
      var names = new TreeMap<Integer, String>();
      var tags = new LinkedHashSet<String>();
      for (int i = 0; i < 200; i++) {
        totals.put(key(), random.nextLong(1_000));
        names.put(i, text());
        tags.add("tag-" + key());
      }
      var tenants = new LinkedHashMap<String, Tenant>();
      list(3, this::tenant).forEach(it -> tenants.put(key(), it));
      return new State(
          tenants,
          totals,
          TreePMap.from(names),
          tags,
          list(400, () -> list(random.nextInt(2), () -> random.nextInt(2))),
          list(120, Bean::new),
          new LinkedHashMap<>());
    }

    State applyTo(State state) {
      var tenants = state.tenants();
      var totals = random.nextBoolean() ? state.totals() : new TreeMap<>(state.totals());
      var names = state.names();
      var tags = state.tags();
      var rows = state.rows();
      var untyped = new LinkedHashMap<String, Object>();
      for (int left = 1 + random.nextInt(random.nextBoolean() ? 2 : 12); left > 0; left--) {
        switch (random.nextInt(12)) {
          case 0 -> tenants = changed(tenants, this::tenant);
          case 1, 2, 3, 4 -> tenants = withChangedTenant(tenants);
          case 5 -> totals.merge(key(), 1L, Long::sum);
          case 6 -> names = names.minus(random.nextInt(200)).plus(random.nextInt(200), text());
          case 7 -> {
            tags = new LinkedHashSet<>(new TreeSet<>(tags));
            tags.add("tag-" + key());
            tags.remove("tag-" + key());
            tags = random.nextBoolean() ? tags : Set.copyOf(tags);
          }
          case 8 -> rows = changed(rows, ArrayList::new);
          case 9 -> pick(rows).add(random.nextInt(2));
          case 10 -> pick(state.beans()).count++;
          default ->
              untyped.put(
                  key(), pick(List.<Object>of(1, "a", 2L, "@troupe", "\uD800", new Bean())));
        }
      }
      return new State(tenants, totals, names, tags, rows, state.beans(), untyped);
    }

    private Map<String, Tenant> withChangedTenant(Map<String, Tenant> tenants) {
      String name = pick(new TreeMap<>(tenants).keySet().stream().toList());
      Tenant old = tenants.get(name);
      var order = pick(old.pastOrders());
      var copy = new LinkedHashMap<>(new TreeMap<>(tenants));
      switch (random.nextInt(4)) {
        case 0 -> order.payments().add(payment());
        case 1 -> order.bean().ifPresent(it -> it.count++);
        case 2 ->
            copy.put(name, new Tenant(old.openOrders(), changed(old.pastOrders(), this::order)));
        default ->
            copy.put(name, new Tenant(changed(old.openOrders(), this::order), old.pastOrders()));
      }
      return copy;
    }

    private <V> Map<String, V> changed(Map<String, V> old, Supplier<V> fresh) {
      boolean isInPlace = old instanceof HashMap && random.nextInt(3) == 0;
      Map<String, V> map = isInPlace ? old : new HashMap<>(new TreeMap<>(old));
      String known = pick(new TreeMap<>(map).keySet().stream().toList());
      switch (random.nextInt(4)) {
        case 0 -> map.put(known, fresh.get());
        case 1 -> map.put(key(), map.get(known)); // two entries share their objects
        case 2 -> map.put(key(), map.remove(known));
        default -> map.keySet().removeIf(it -> it.equals(known) && map.size() > 2);
      }
      return switch (random.nextInt(4)) {
        case 0 -> Map.copyOf(map);
        case 1 -> new TreeMap<>(map);
        default -> map;
      };
    }

    private <E> List<E> changed(List<E> old, Supplier<E> fresh) {
      var list = old instanceof ArrayList && random.nextInt(3) == 0 ? old : new ArrayList<>(old);
      int at = random.nextInt(list.size());
      switch (random.nextInt(6)) {
        case 0 -> list.set(at, fresh.get());
        case 1 -> list.add(at, fresh.get());
        case 2 -> list.add(at, pick(list));
        case 3 -> list.subList(at, Math.min(at + 3, list.size() - 1)).clear();
        case 4 -> Collections.rotate(list, at);
        default -> Collections.shuffle(list, random);
      }
      return random.nextBoolean() ? list : List.copyOf(list);
    }

    private Tenant tenant() {
      var open = new LinkedHashMap<String, Order>();
      list(1 + random.nextInt(25), this::order).forEach(it -> open.put(key(), it));
      return new Tenant(open, list(1 + random.nextInt(25), this::order));
    }

    private Order order() {
      return new Order(
          text(),
          list(random.nextInt(3), this::payment),
          random.nextInt(20) == 0 ? Optional.of(new Bean()) : Optional.empty());
    }

    private Payment payment() {
      return random.nextBoolean()
          ? new Card(
              BigDecimal.valueOf(random.nextInt(1_000), random.nextInt(3)),
              Instant.ofEpochMilli(random.nextInt()))
          : new Cash(pick(List.of(DayOfWeek.values())), list(2, () -> random.nextInt(5)));
    }

    private String key() {
      return text() + random.nextInt(100);
    }

    private String text() {
      return pick(TEXTS);
    }

    private <E> E pick(List<E> list) {
      return list.get(random.nextInt(list.size()));
    }

    private static <E> List<E> list(int size, Supplier<E> element) {
      return new ArrayList<>(Stream.generate(element).limit(size).toList());
    }
  }
}
