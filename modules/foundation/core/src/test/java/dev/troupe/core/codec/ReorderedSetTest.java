package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A constructor may reorder its sets, as {@code Set.copyOf} does differently in each JVM. */
class ReorderedSetTest {
  private static final ObjectMapper MAPPER =
      Mappers.lossless(
          new ObjectMapper()
              .registerModule(new JavaTimeModule())
              .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
              .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));

  record Rates(Set<BigDecimal> all) {
    Rates {
      all = shuffled(all);
    }
  }

  record WholeRates(Set<Long> all) {}

  record Sku(int number) {}

  record Grant(Sku id, List<Rates> rates) {}

  record Grants(Set<Grant> all) {
    Grants {
      all = shuffled(all);
    }
  }

  record NewerSku(int number, String name) {}

  record NewerGrant(NewerSku id, List<Rates> rates, List<Integer> notes) {}

  record NewerGrants(Set<NewerGrant> all) {
    NewerGrants {
      all = shuffled(all);
    }
  }

  private static <T> Set<T> shuffled(Set<T> set) {
    var elements = new ArrayList<>(set);
    Collections.shuffle(elements, new Random(set.size()));
    return new LinkedHashSet<>(elements);
  }

  private static <T> Codec<T> codec(Class<T> type) {
    return new Codec<>(
        MAPPER, MAPPER.constructType(type), Codec.Use.COPIED, Migrations.NONE, Optional.empty());
  }

  private static <T> List<T> some(Random random, IntFunction<T> element) {
    return IntStream.range(0, random.nextInt(6)).mapToObj(element).toList();
  }

  private static Rates rates(Random random) {
    return new Rates(
        new LinkedHashSet<>(
            some(random, any -> BigDecimal.valueOf(random.nextInt(30), random.nextInt(2)))));
  }

  private static NewerGrants grants(long seed) {
    var random = new Random(seed);
    IntFunction<NewerGrant> grant =
        it ->
            new NewerGrant(
                new NewerSku(it, "sku " + it),
                some(random, any -> rates(random)),
                some(random, any -> it));
    return new NewerGrants(new LinkedHashSet<>(some(random, grant)));
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void buildReadsItsOwnValue(long seed) {
    var codec = codec(NewerGrants.class);
    assertThat(codec.decode(codec.encode(grants(seed)).json()).value()).isEqualTo(grants(seed));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void olderBuildKeepsEachUnknownFieldWithItsElement(long seed) {
    var newer = codec(NewerGrants.class);
    Decoded<Grants> read = codec(Grants.class).decode(newer.encode(grants(seed)).json());

    String rewritten = read.replaceWith(new Grants(read.value().all())).json();

    assertThat(newer.decode(rewritten).value()).isEqualTo(grants(seed));
  }

  record Member(String email, String currency, List<String> route) {
    Member {
      email = email.toLowerCase(Locale.ROOT);
      currency = Objects.requireNonNullElse(currency, "EUR");
      route = Objects.requireNonNullElse(route, List.of());
    }
  }

  record Members(Set<Member> all) {
    Members {
      all = new LinkedHashSet<>(List.copyOf(all).reversed());
    }
  }

  record Days(Set<LocalDate> all) {
    Days {
      all = new LinkedHashSet<>(List.copyOf(all).reversed());
    }
  }

  /** Reads these elements, in which the fields that are left out are null. */
  private static Decoded<Members> members(String elements) throws IOException {
    var stored = MAPPER.readTree("{'all':[%s]}".formatted(elements).replace('\'', '"'));
    for (var element : stored.get("all")) {
      List.of("currency", "route").forEach(it -> ((ObjectNode) element).putIfAbsent(it, null));
    }
    return codec(Members.class).decode(stored.toString());
  }

  /** The unknown field repeats the email and the route, which shows where it belongs. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'email':'A','of':'a[]'},{'email':'b','of':'b[]'},{'email':'c','of':'c[]'}",
        "{'email':'a','of':'a[]'},{'email':'b','of':'b[]'},{'email':'c','currency':'USD','of':'c[]'}",
        "{'email':'a','route':['x','y'],'of':'a[x,y]'},{'email':'a','route':['y','x'],'of':'a[y,x]'}"
      })
  void unknownFieldStaysWithAnElementThatIsHardToRecognize(String elements) throws IOException {
    Decoded<Members> read = members(elements);

    assertThat(MAPPER.readTree(read.replaceWith(read.value()).json()).get("all"))
        .hasSameSizeAs(read.value().all())
        .allSatisfy(
            it ->
                assertThat(it.path("of").asText())
                    .isEqualTo((it.get("email").asText() + it.get("route")).replace("\"", "")));
  }

  @Test
  void unknownFieldOfAnUnrecognizedElementStopsTheWrite() throws IOException {
    Decoded<Members> read = members("{'email':'A','role':1},{'email':'B','role':2}");

    assertThat(read.value().all()).hasSize(2);
    assertThatThrownBy(() -> read.replaceWith(read.value()))
        .hasMessageContaining("cannot tell which element of Members.all");
  }

  record Name(String text) {
    Name {
      text = text.toLowerCase(Locale.ROOT);
    }
  }

  record Names(@JsonAlias("former") List<Name> all) {
    Names {
      all = all.stream().sorted(Comparator.comparing(Name::text)).toList();
    }
  }

  record NamesByKey(Map<String, Name> all) {
    NamesByKey {
      var lower = new TreeMap<String, Name>();
      all.forEach((key, name) -> lower.put(key.toLowerCase(Locale.ROOT), name));
      all = lower;
    }
  }

  private static <T> String rewritten(Class<T> type, String json) {
    Decoded<T> read = codec(type).decode(json.replace('\'', '"'));
    return read.replaceWith(read.value()).json().strip().replace('"', '\'');
  }

  @Test
  void unknownFieldInAListThatIsSortedAndChangedStopsTheWrite() {
    assertThatThrownBy(() -> rewritten(Names.class, "{'all':[{'text':'B','x':1},{'text':'A'}]}"))
        .hasMessageContaining("cannot tell which element of Names.all");
  }

  @Test
  void equalElementsKeepTheirOrder() {
    assertThat(rewritten(Names.class, "{'all':[{'text':'b'},{'text':'a','x':1},{'text':'a'}]}"))
        .isEqualTo("{'all':[{'text':'a','x':1},{'text':'a'},{'text':'b'}]}");
  }

  @Test
  void unknownFieldBelowAnAliasIsKept() {
    assertThat(rewritten(Names.class, "{'former':[{'text':'a','x':1}]}"))
        .isEqualTo("{'all':[{'text':'a','x':1}]}");
  }

  @Test
  void unknownFieldBelowAChangedMapKeyIsKept() {
    assertThat(rewritten(NamesByKey.class, "{'all':{'L':{'text':'a','x':1},'K':{'text':'b'}}}"))
        .isEqualTo("{'all':{'k':{'text':'b'},'l':{'text':'a','x':1}}}");
  }

  @Test
  void droppedTimesStopTheRead() {
    String stored = "{\"all\":[\"2026-01-01T09:30:00\",\"2026-01-02T09:30:00\"]}";
    assertThatThrownBy(() -> codec(Days.class).decode(stored))
        .hasMessageContaining("Days.all was stored with another type");
  }

  @Test
  void lossInOneElementStopsTheRead() {
    assertThatThrownBy(() -> codec(WholeRates.class).decode("{\"all\":[20,2.5,10]}"))
        .hasMessageContaining("would change from 2.5 to 2");
  }
}
