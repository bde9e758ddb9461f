package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.core.monitoring.Meters;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the tables of logs and metrics against the code, and the alert rules against those tables.
 */
class MonitoringPageTest {

  private static final Path MODULES = Path.of("..");
  private static final Path RULES = Path.of("../../conf/prometheus");
  private static final String ALERTS = read(RULES.resolve("alerts.yml"));
  private static final List<String[]> LOGS = table("logs.txt");
  private static final List<String[]> METRICS = table("metrics.txt");
  private static final String PLACEHOLDER = "\\{([a-z-]+)}";

  private static List<String[]> table(String name) {
    return read(MODULES.resolve(
            "foundation/core/src/main/resources/dev/troupe/core/monitoring/" + name))
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" *\\| *"))
        .toList();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(found -> found.group(1)).toList();
  }

  private static String prometheusName(String[] metric) {
    return metric[0].replace('.', '_') + (metric[1].equals("counter") ? "_total" : "");
  }

  @Test
  void eventsThatNeedAttentionAreCountedFromZero() {
    String rule = ALERTS.substring(ALERTS.indexOf("TroupeEventNeedsAttention"));
    assertThat(find("what=~\"(.*?)\"", rule).getFirst().split("\\|"))
        .isSubsetOf(Meters.ALERTING_EVENTS);
  }

  @Test
  void everyAlertIsTestedAndUsesKnownMetrics() {
    var names = find("alert: (\\w+)", ALERTS);

    assertThat(names).isNotEmpty();
    assertThat(read(RULES.resolve("alerts-test.yml"))).contains(names);
    assertThat(find("(troupe_\\w+)", ALERTS))
        .isSubsetOf(METRICS.stream().map(MonitoringPageTest::prometheusName).toList());
  }

  /** A renamed event or detail would otherwise silence a line or leave a gap in it. */
  @Tag("slow")
  @Test
  void codeEmitsEveryEventWithTheDetailsThatTheTablesUse() throws IOException {
    var sources = new ArrayList<String>();
    for (String group : List.of("foundation", "patterns", "runtime")) {
      try (var files = Files.walk(MODULES.resolve(group))) {
        files
            .filter(file -> file.toString().matches(".*/src/main/java/.*\\.java"))
            .forEach(file -> sources.add(withImplicitNames(read(file))));
      }
    }
    var uses = new ArrayList<String>(); // each is an event, followed by details
    LOGS.forEach(
        row -> uses.add(row[0] + " " + row[2] + " " + String.join(" ", find(PLACEHOLDER, row[3]))));
    for (String[] row : METRICS) {
      for (String source : row[3].split(" ")) {
        String tags = source.endsWith("=unset") ? row[2].split(" ")[0] : row[2];
        uses.add(source.replaceAll("=(\\d|unset)", "").replace('=', ' ') + " " + tags);
      }
    }
    find("what=~\"(.*?)\"", ALERTS).forEach(events -> uses.addAll(List.of(events.split("\\|"))));

    assertThat(uses)
        .filteredOn(
            use ->
                sources.stream()
                    .noneMatch(
                        source ->
                            Stream.of(use.split(" +"))
                                .allMatch(name -> source.contains('"' + name + '"'))))
        .as("events that no class emits with these details")
        .isEmpty();
  }

  /** Adds the names that are computed, or appended by the actor that emits the event. */
  private static String withImplicitNames(String source) {
    return source
        + (source.contains("server.report(") ? "\"group\"" : "")
        + (source.contains(".telling(") ? "\"machine\"index\"" : "")
        + (source.contains("\"circuit-\" +")
            ? "\"circuit-open\"circuit-closed\"circuit-forced-open\"circuit-disabled\""
            : "");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"promtool check rules alerts.yml", "promtool test rules alerts-test.yml"})
  void prometheusAcceptsTheAlertRules(String command) throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool"))),
        "promtool is not on the PATH, so the alert rules are not checked: install Prometheus");

    var promtool =
        new ProcessBuilder(command.split(" "))
            .directory(RULES.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(promtool.waitFor()).as(output).isZero();
  }
}
