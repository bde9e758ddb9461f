package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import java.io.IOException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** What a release has stored opens, and what it has accepted is accepted unless that loses data. */
class ReleasedValuesTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final List<Types.Sample> SAMPLES = Types.all();

  /** Their description depends on the JVM's time zone, locale or clock. */
  private static final Set<Integer> LOCAL = Set.of(39, 40, 41, 42, 43, 44, 46, 48, 99, 119);

  /** Release 0.4 stored all of its digits, and rounded them when it read. */
  private static final int LONG_DECIMAL = 103;

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @ParameterizedTest
  @CsvSource({"0.4, 142", "0.5.0, 119", "0.6.0, 125"})
  void everyStoredValueOpensAsInItsRelease(String release, int count) throws IOException {
    var stored = load("stored-by-" + release, "j");
    var expected = load("stored-by-" + release, "r");
    expected.put(LONG_DECIMAL, describe(SAMPLES.get(LONG_DECIMAL), 0));

    assertThat(stored).hasSize(count);
    assertThat(stored.keySet())
        .allSatisfy(
            id -> {
              Object read = values(id).readOfAnyBuild(stored.get(id));
              if (!LOCAL.contains(id)) {
                assertThat(describe(read, 0)).isEqualTo(expected.get(id));
              }
            });
  }

  @Test
  void onlyTheListedWritesAreRejected() throws IOException {
    assertThat(accepted())
        .filteredOn(ReleasedValuesTest::isRejected)
        .containsExactlyElementsOf(load("refused", "").keySet());
  }

  @Test
  void everyValueIsStoredAsAResult() throws IOException {
    assertThat(accepted())
        .allSatisfy(
            id ->
                assertThat(
                        values(id)
                            .readOfAnyBuild(values(id).writeResult(KIT.system(), SAMPLES.get(id))))
                    .hasSameClassAs(SAMPLES.get(id)));
  }

  @Test
  void resultKeepsHalfAnEmoji() {
    var texts = JsonValues.of(KIT.system(), String.class);
    String cut = "gift 😀".substring(0, 6);

    assertThat(texts.writeResult(KIT.system(), cut)).isASCII();
    assertThat(texts.read(texts.writeResult(KIT.system(), cut))).isEqualTo(cut);
  }

  record Counts(Map<String, Integer> byTitle) {}

  @Test
  void resultKeepsHalfAnEmojiInAKey() {
    var counts = JsonValues.of(KIT.system(), Counts.class);
    var value = new Counts(Map.of("gift 😀".substring(0, 6), 1, "\\ud83d is text", 2));
    String ofRelease = "{\"byTitle\":{\"gift \\ud83d\":1,\"\\\\ud83d is text\":2}}\t";

    assertThat(counts.read(ofRelease)).isEqualTo(value);
    assertThat(counts.read(counts.writeResult(KIT.system(), value))).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2027-03-04T05:06:07.000456Z", "1969-12-31T23:59:59.999999999Z"})
  void timestampKeepsItsPrecision(Instant time) {
    var rows = JsonValues.of(KIT.system(), Types.W43.class);

    assertThat(rows.read(rows.write(new Types.W43(Timestamp.from(time)))).v().toInstant())
        .isEqualTo(time);
  }

  @Test
  void fieldOfANewerBuildIsNotTakenForThatOfASubclass() {
    var beans = JsonValues.of(KIT.system(), Types.Base.class);

    assertThatThrownBy(() -> beans.readOfAnyBuild("{\"a\":\"a\",\"b\":\"b\"}\t"))
        .hasMessageContaining("Base.b");
  }

  private static boolean isRejected(int id) {
    try {
      values(id).write(SAMPLES.get(id));
      return false;
    } catch (RejectedException e) {
      return true;
    }
  }

  private static Set<Integer> accepted() throws IOException {
    var all = load("stored-by-0.4", "j");
    all.putAll(load("stored-by-0.5.0", "j"));
    all.putAll(load("stored-by-0.6.0", "j"));
    return all.keySet();
  }

  @SuppressWarnings("unchecked") // it gets only that sample
  private static JsonValues<Object> values(int id) {
    return (JsonValues<Object>)
        (JsonValues<?>) JsonValues.of(KIT.system(), SAMPLES.get(id).getClass());
  }

  private static Map<Integer, String> load(String file, String prefix) throws IOException {
    var all = new Properties();
    try (var in = Types.class.getResourceAsStream(file + ".properties")) {
      all.load(in);
    }
    var byId = new TreeMap<Integer, String>();
    all.stringPropertyNames().stream()
        .filter(it -> it.startsWith(prefix))
        .forEach(
            it -> byId.put(Integer.valueOf(it.substring(prefix.length())), all.getProperty(it)));
    return byId;
  }

  /** Returns the form in which the files describe what was read. */
  private static String describe(Object value, int depth) {
    int next = depth + 1;
    return switch (depth > 6 ? null : value) {
      case null -> "null";
      case Set<?> set -> set.stream().map(it -> describe(it, next)).sorted().toList().toString();
      case Collection<?> all -> all.stream().map(it -> describe(it, next)).toList().toString();
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(it -> describe(it.getKey(), next) + "=" + describe(it.getValue(), next))
              .sorted()
              .toList()
              .toString();
      case Pattern pattern -> pattern + "/" + pattern.flags();
      case Enum<?> constant -> constant.toString();
      case Object it when it.getClass().isArray() -> Arrays.deepToString(new Object[] {it});
      case Object it when it.getClass().getNestHost() == Types.class -> describeFields(it, next);
      default -> value.toString();
    };
  }

  private static String describeFields(Object bean, int depth) {
    return Stream.<Class<?>>iterate(bean.getClass(), Objects::nonNull, Class::getSuperclass)
        .flatMap(it -> Stream.of(it.getDeclaredFields()))
        .map(
            it ->
                ReflectionSupport.tryToReadFieldValue(it, bean)
                    .getOrThrow(IllegalStateException::new))
        .map(it -> describe(it, depth) + ",")
        .collect(Collectors.joining("", "(", ")"));
  }
}
