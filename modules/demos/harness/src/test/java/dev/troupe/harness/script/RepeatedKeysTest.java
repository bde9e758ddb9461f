package dev.troupe.harness.script;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RepeatedKeysTest {

  private static final List<String> KEYS = List.of("a", "b", "\"a\"", "a.b", "b . c", "\"a.b\"");
  private static final List<String> SEPARATORS = List.of("\n", ", ", ",\r\n", " # a = 1 {\n");
  private static final List<String> LEAVES =
      List.of("%s", "%s x", "\"%s, a = \\\" }\"", "\"\"\"%s\na = \"\"\"\"", "[1, %s]", "%s/s");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "faults = [ { kill = node-1, kill = node-2 } ]",
        "workload { rate = 1/s }\nworkload.rate = 2/s",
        "workload.rate = 1/s, workload = x",
        "faults = [a]\nfaults = [b] ${?extra}",
        "{ \"nodes\": 3, \"nodes\": 5 }",
        "\uFEFFnodes = 3\r\nnodes = 5"
      })
  void valueThatReplacesAnotherIsOneProblem(String text) {
    assertThat(problems(text)).singleElement().asString().contains("is set again");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workload { kind = x }\nworkload { rate = 2/s }",
        "faults = [ { at = 1s }, { at = 2s } ]\nfaults += { at = 3s }",
        "expect = [a]\nexpect = ${expect} [b]",
        "settings { a = 1, a = 2 }",
        "faults = [ { settings.a = 1, settings.a = 2 } ]",
        "description = \"nodes = 3\" // nodes = 4\nnodes = 5"
      })
  void repetitionThatLosesNothingOrOverridesASettingIsAccepted(String text) {
    assertThat(problems(text)).isEmpty();
  }

  /** Config is the reference: each value is unique, so a lost one is missing from its result. */
  @Test
  void reportsAProblemExactlyIfConfigLosesAValue() {
    int losses = 0;
    for (long seed = 0; seed < 2_000; seed++) {
      var values = new ArrayList<String>();
      String text = fields(new SplittableRandom(seed), 2, values);
      String parsed = ConfigFactory.parseString(text).root().unwrapped().toString();
      boolean isLost = !values.stream().allMatch(parsed::contains);

      assertThat(!problems(text).isEmpty()).as("seed %d: %s", seed, text).isEqualTo(isLost);
      losses += isLost ? 1 : 0;
    }
    assertThat(losses).isBetween(200, 1_800);
  }

  @Test
  void scansAnyTextThatConfigAccepts() {
    var pieces =
        List.of(
            "a",
            "b",
            "1",
            " ",
            "\n",
            ",",
            "=",
            ":",
            "+=",
            "{",
            "}",
            "[",
            "]",
            "\"",
            "\"\"\"",
            "#",
            "/",
            ".",
            "${?a}",
            "${?\"}\"}",
            "\\",
            "a = ",
            "\u00a0",
            "-");
    var random = new SplittableRandom(1);
    int accepted = 0;
    for (int i = 0; i < 50_000; i++) {
      String text =
          IntStream.range(0, 1 + random.nextInt(8))
              .mapToObj(any -> oneOf(pieces, random))
              .collect(Collectors.joining());
      if (isValid(text)) {
        accepted++;
        assertThat(problems(text)).as(text).allMatch(it -> it.contains("is set again"));
      }
    }
    assertThat(accepted).isGreaterThan(1_000);
  }

  private static boolean isValid(String text) {
    try {
      ConfigFactory.parseString(text);
      return true;
    } catch (ConfigException invalid) {
      return false;
    }
  }

  private static String fields(RandomGenerator random, int depth, List<String> values) {
    var text = new StringBuilder();
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      text.append(oneOf(KEYS, random));
      switch (depth == 0 ? 0 : random.nextInt(4)) {
        case 1 -> text.append(" { ").append(fields(random, depth - 1, values)).append(" }");
        case 2 -> text.append(" = [{").append(fields(random, depth - 1, values)).append("}]");
        default -> {
          values.add("v" + values.size() + "v");
          text.append(oneOf(List.of(" = ", ":", " =\n "), random))
              .append(oneOf(LEAVES, random).formatted(values.getLast()));
        }
      }
      text.append(oneOf(SEPARATORS, random));
    }
    return text.toString();
  }

  private static String oneOf(List<String> choices, RandomGenerator random) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<String> problems(String text) {
    var problems = new Problems(Path.of("script.conf"));
    RepeatedKeys.check(text, problems);
    return problems.none() ? List.of() : problems.exception().problems();
  }
}
