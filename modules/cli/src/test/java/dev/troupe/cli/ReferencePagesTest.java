package dev.troupe.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.core.GeneratedPages;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.harness.script.RenamedKeys;
import dev.troupe.management.api.RenamedRoutes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Generates the manual's reference pages. {@code -Dtroupe.redraw=true} updates them. */
class ReferencePagesTest {

  private static final Path REFERENCE = Path.of("../docs/reference");
  private static final Path MONITORING =
      Path.of("../foundation/core/src/main/resources/dev/troupe/core/monitoring");
  private static final Pattern LINK_TO_SETTINGS =
      Pattern.compile("\\[([\\w-]+)]\\((\\S+\\.conf)\\)");
  private static final Pattern TOP_LEVEL_KEY = Pattern.compile("(?m)^(?!include )[\\w.-]+");

  private final StringBuilder text = new StringBuilder();

  /** The page chooses the files and their order, by its links with one word as their text. */
  @Test
  void settings() throws IOException {
    String page = Files.readString(REFERENCE.resolve("settings.md"));
    for (var link : LINK_TO_SETTINGS.matcher(page).results().toList()) {
      add("## " + link.group(1));
      for (String block :
          Files.readString(REFERENCE.resolve(link.group(2))).split("\n\n(?=\\S)", -1)) {
        TOP_LEVEL_KEY.matcher(block).results().limit(1).forEach(key -> add("### " + key.group()));
        addCode("hocon", block);
      }
    }
    assertShownIn("settings.md");
  }

  @Test
  void commands() throws IOException {
    addSubcommands(Troupe.commandLine());
    assertShownIn("command-line.md");
  }

  private void addSubcommands(CommandLine parent) {
    for (CommandLine command : parent.getSubcommands().values().stream().distinct().toList()) {
      if (!command.getCommandSpec().usageMessage().hidden()) {
        add("## " + command.getCommandSpec().qualifiedName());
        addCode("text", command.getUsageMessage(CommandLine.Help.Ansi.OFF));
        addSubcommands(command);
      }
    }
  }

  @Test
  void routes() throws IOException {
    var openApi = new StringWriter();
    Troupe.commandLine().setOut(new PrintWriter(openApi)).execute("endpoints", "--openapi");
    new ObjectMapper()
        .readTree(openApi.toString())
        .get("paths")
        .valueStream()
        .flatMap(JsonNode::valueStream)
        .collect(groupingBy(it -> it.get("tags").get(0).asText(), LinkedHashMap::new, toList()))
        .forEach(
            (tag, routes) -> {
              add("## " + tag);
              addTable(
                  List.of("request and response", "access"),
                  routes.stream().map(ReferencePagesTest::cellsOf));
            });
    assertShownIn("http-routes.md");
  }

  private static List<String> cellsOf(JsonNode route) {
    String description = route.get("description").asText().replace("\n\n", "<br>");
    return List.of(description, route.get("x-role").asText());
  }

  @Test
  void metricsAndLogEvents() throws IOException {
    add("## Metrics");
    addTable(
        List.of("metric", "tags", "meaning"),
        rows("metrics.txt")
            .map(it -> List.of(prometheusName(it[0], it[1]), it[2].replace(" ", ", "), it[4])));
    add("## Log events");
    addTable(
        List.of("event", "level", "line"),
        rows("logs.txt").map(it -> List.of(code(it[0]), it[1], withCapitalPlaceholders(it[3]))));
    assertShownIn("metrics.md");
  }

  private static Stream<String[]> rows(String file) throws IOException {
    return Files.readAllLines(MONITORING.resolve(file)).stream()
        .filter(line -> line.matches("\\w.*"))
        .map(line -> line.split(" *\\| *"));
  }

  private static String prometheusName(String name, String type) {
    return code(name.replace('.', '_') + (type.equals("counter") ? "_total" : ""));
  }

  private static String withCapitalPlaceholders(String line) {
    return Pattern.compile("\\{([a-z-]+)}")
        .matcher(line)
        .replaceAll(it -> it.group(1).toUpperCase(Locale.ROOT));
  }

  @Test
  void alerts() throws IOException {
    String rules = Files.readString(Path.of("../../conf/prometheus/alerts.yml"));
    for (String rule : Stream.of(rules.split(" *- alert: ")).skip(1).toList()) {
      String[] nameAndRest = rule.split("\n", 2);
      add("## " + nameAndRest[0]);
      addCode("yaml", nameAndRest[1].stripTrailing().stripIndent());
    }
    assertShownIn("alerts.md");
  }

  @Test
  void formerNames() throws IOException {
    addRenames(
        "Settings",
        RenamedSettings.TABLE.stream().map(it -> List.of(it.block(), it.former(), it.current())));
    addRenames(
        "Routes",
        RenamedRoutes.TABLE.stream().map(it -> List.of(place(it), it.former(), it.current())));
    addRenames(
        "Commands",
        RenamedCommands.TABLE.stream().map(it -> List.of(it.command(), it.former(), it.current())));
    addRenames(
        "Scripts",
        RenamedKeys.TABLE.stream().map(it -> List.of("any script", it.former(), it.current())));
    assertShownIn("former-names.md");
  }

  private static String place(RenamedRoutes.Rename rename) {
    return rename.route() + ", " + rename.part().name().toLowerCase(Locale.ROOT);
  }

  private void addRenames(String heading, Stream<List<String>> renames) {
    add("## " + heading);
    addTable(
        List.of("where", "former name", "current name"),
        renames.map(it -> List.of(it.get(0), code(it.get(1)), code(it.get(2)))));
  }

  private void addTable(List<String> head, Stream<List<String>> rows) {
    add(
        Stream.concat(Stream.of(head, head.stream().map(it -> "---").toList()), rows)
            .map(row -> row.stream().map(it -> it.replace("|", "\\|")).collect(joining(" | ")))
            .collect(joining(" |\n| ", "| ", " |")));
  }

  private void addCode(String language, String code) {
    add("```%s\n%s\n```".formatted(language, code.stripTrailing()));
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  private void add(String paragraph) {
    text.append('\n').append(paragraph).append('\n');
  }

  private void assertShownIn(String page) throws IOException {
    GeneratedPages.assertShows(REFERENCE.resolve(page), ReferencePagesTest.class, text + "\n");
  }
}
