package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.troupe.core.codec.IncrementalCodec.Revision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IncrementalCodecTest {
  private static final int SIZE = 300;
  private static final AtomicInteger SERIALIZED = new AtomicInteger();

  record Item(int number) {
    /** Jackson calls this whenever it writes an item. */
    @JsonProperty
    public boolean isEven() {
      SERIALIZED.incrementAndGet();
      return number % 2 == 0;
    }
  }

  record Shelf(List<Item> items, Map<String, Item> byName) {}

  record Store(Map<String, Shelf> shelves) {}

  record Rows(List<List<Integer>> rows) {}

  record Anything(List<Object> all) {}

  private final ObjectMapper mapper =
      Mappers.lossless(
          new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));
  private Optional<JacksonMigration> migration = Optional.empty();

  /** A value that is stored incrementally. Each change is compared with the codec's result. */
  private final class Stored<T> {
    final Codec<T> codec;
    final IncrementalCodec<T> incremental;
    Revision<T> revision;

    Stored(T initial) {
      codec =
          new Codec<>(
              mapper,
              mapper.constructType(initial.getClass()),
              Codec.Use.EXACT,
              migration
                  .map(it -> Migrations.of(mapper.constructType(initial.getClass()), it))
                  .orElse(Migrations.NONE),
              Optional.empty());
      incremental = new IncrementalCodec<>(codec);
      revision = incremental.decode(codec.encode(initial).json(), Optional.empty());
    }

    T value() {
      return revision.decoded().value();
    }

    void read(UnaryOperator<String> edit) {
      revision = incremental.decode(edit.apply(revision.decoded().json()), Optional.of(revision));
    }

    void replace(T next) {
      String expected = revision.decoded().replaceWith(next).json();
      SERIALIZED.set(0);
      revision = incremental.replace(revision, next);
      assertThat(revision.decoded().json()).isEqualTo(expected);
    }
  }

  private static <E> List<E> list(IntFunction<E> element) {
    return new ArrayList<>(IntStream.range(0, SIZE).mapToObj(element).toList());
  }

  private static <V> Map<String, V> map(IntFunction<V> value) {
    var map = new LinkedHashMap<String, V>();
    IntStream.range(0, SIZE).forEach(i -> map.put("key-" + i, value.apply(i)));
    return map;
  }

  private static <V> Map<String, V> with(Map<String, V> map, String key, V value) {
    var copy = new LinkedHashMap<>(map);
    copy.put(key, value);
    return copy;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void changeWithinAnEntryConvertsOnlyTheChangedElementsOfItsContainers(int version) {
    migration =
        Optional.of(
            new JacksonMigration() {
              @Override
              public int currentVersion() {
                return version;
              }

              @Override
              public JsonNode transform(int from, JsonNode json) {
                throw new AssertionError("nothing is of an older version");
              }
            });
    var shelf = new Shelf(list(Item::new), map(Item::new));
    var store = new Stored<>(new Store(with(with(new LinkedHashMap<>(), "a", shelf), "b", shelf)));
    var old = store.value().shelves().get("b");
    var items = new ArrayList<>(old.items().reversed());
    items.add(100, new Item(-1));

    store.replace(
        new Store(
            with(
                store.value().shelves(),
                "b",
                new Shelf(items, with(old.byName(), "key-7", new Item(-2))))));

    var now = store.value().shelves().get("b");
    assertThat(SERIALIZED).hasValue(2);
    assertThat(now.items().getFirst()).isSameAs(old.items().getLast());
    assertThat(now.byName().get("key-8")).isSameAs(old.byName().get("key-8"));
  }

  @Test
  void elementThatWasModifiedInPlaceIsWrittenAgain() {
    var rows = new Stored<>(new Rows(list(i -> List.of(i))));
    rows.value().rows().get(7).add(-1);

    rows.replace(rows.value());

    assertThat(rows.value().rows().get(7)).containsExactly(7, -1);
  }

  @Test
  void elementThatWasModifiedInPlaceIsReadAgain() {
    var rows = new Stored<>(new Rows(list(i -> List.of(i))));
    rows.value().rows().get(7).set(0, -1);

    rows.read(json -> json);

    assertThat(rows.value().rows().get(7)).containsExactly(7);
  }

  static final class Bean {
    public int count;
  }

  record Holder(int number, List<Bean> beans) {}

  record Holders(List<Holder> all) {}

  @Test
  void beanIsNeverTakenForUnchanged() {
    var holders =
        new Stored<>(
            new Holders(list(i -> new Holder(i, i == 7 ? List.of(new Bean()) : List.of()))));
    holders.value().all().get(7).beans().getFirst().count = 5;

    holders.replace(holders.value());

    assertThat(holders.revision.decoded().json()).contains("\"count\":5");
  }

  @Test
  void equalElementsShareNoMutableObjects() {
    var rows = new Stored<>(new Rows(list(i -> List.of(i))));
    var twice = new ArrayList<>(rows.value().rows());
    twice.add(twice.get(7));
    rows.replace(new Rows(twice));

    rows.value().rows().get(7).add(-1);

    assertThat(rows.value().rows().getLast()).containsExactly(7);
  }

  @Test
  void numberIsNotTakenForItsPrefix() {
    var numbers = new Stored<>(new Anything(list(i -> 1_000 + i)));
    var last = numbers.value().all().getLast();
    numbers.value().all().set(0, 10_001);

    numbers.replace(numbers.value());

    assertThat(numbers.value().all().getLast()).isSameAs(last);
  }

  @Test
  void fieldOfAnotherBuildInAnElementIsKept() {
    var shelf = new Stored<>(new Shelf(list(Item::new), map(Item::new)));

    shelf.read(json -> json.replace("{\"number\":7,", "{\"number\":7,\"colour\":\"red\","));
    shelf.replace(
        new Shelf(shelf.value().items(), with(shelf.value().byName(), "new", new Item(-1))));

    assertThat(shelf.revision.decoded().loss()).contains("this build does not know [Item.colour]");
  }

  @Test
  void valueThatWouldNotReadBackIsRejected() {
    var stored = new Stored<>(new Anything(list(i -> "text-" + i)));
    Object deep = List.of();
    for (int depth = 0; depth < 998; depth++) {
      deep = List.of(deep);
    }

    for (Object element : List.of(new Item(1), "\uD800", deep)) {
      var next = new ArrayList<>(stored.value().all());
      next.add(element);
      assertThatThrownBy(() -> stored.incremental.replace(stored.revision, new Anything(next)))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(value = Ints.class, name = "ints"),
    @JsonSubTypes.Type(value = Longs.class, name = "longs"),
    @JsonSubTypes.Type(value = Untyped.class, name = "untyped"),
    @JsonSubTypes.Type(value = Quoted.class, name = "quoted")
  })
  sealed interface Numbers {}

  record Ints(List<Integer> all) implements Numbers {}

  record Longs(List<Long> all) implements Numbers {}

  record Untyped(List<Object> all) implements Numbers {}

  record Quoted(@JsonFormat(shape = JsonFormat.Shape.STRING) List<Integer> all)
      implements Numbers {}

  record Series(Numbers numbers) {}

  @Test
  void equalJsonOfAnotherTypeIsReadAgain() {
    var series = new Stored<>(new Series(new Longs(list(i -> 1_000L + i))));

    series.read(json -> json.replace("longs", "untyped"));

    assertThat(series.value()).isEqualTo(new Series(new Untyped(list(i -> 1_000 + i))));
  }

  @Test
  void sameElementsInAnotherPropertyAreWrittenAgain() {
    var series = new Stored<>(new Series(new Ints(list(i -> 1_000 + i))));

    series.replace(new Series(new Quoted(((Ints) series.value().numbers()).all())));

    assertThat(series.revision.decoded().json()).contains("\"1000\"");
  }

  record Sorted(@JsonPropertyOrder(alphabetic = true) Map<String, Item> byName) {}

  @Test
  void mapThatJacksonSortsStaysSorted() {
    var annotated = new Stored<>(new Sorted(map(Item::new)));
    annotated.replace(new Sorted(with(annotated.value().byName(), "first", new Item(-1))));

    mapper.enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
    var shelf = new Stored<>(new Shelf(Collections.emptyList(), map(Item::new)));
    shelf.replace(new Shelf(List.of(), with(shelf.value().byName(), "first", new Item(-1))));
  }

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  record Node(int number) {}

  record Graph(List<Node> nodes) {}

  @Test
  void objectIdsStayUnique() {
    var graph = new Stored<>(new Graph(list(Node::new)));
    graph.value().nodes().add(new Node(-1));

    graph.replace(graph.value());
  }
}
