package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.Checker;
import dev.troupe.core.GeneratedPages;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.Vocabulary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the reference of the workloads. {@code -Dtroupe.redraw=true} updates the page. */
class WorkloadsPageTest {

  private static final Path PAGE = Path.of("../../docs/reference/workloads.md");
  private static final Pattern OVERVIEW_ROW = Pattern.compile("(?m)^\\| \\[`(.+?)`]\\(#");

  private final StringBuilder text = new StringBuilder();

  @Test
  void pageDescribesEveryWorkload() throws IOException {
    var shipped =
        Scripts.names(ScriptsTest.FOLDER).stream()
            .map(name -> Scripts.named(name, ScriptsTest.FOLDER))
            .toList();
    var kinds = JobRegistry.vocabulary().kinds();
    for (String kind : new TreeSet<>(kinds.keySet())) {
      describe(kind, kinds.get(kind), shipped);
    }
    GeneratedPages.assertShows(PAGE, WorkloadsPageTest.class, text + "\n");
  }

  @Test
  void overviewHasOneRowForEachWorkload() throws IOException {
    var listed = OVERVIEW_ROW.matcher(Files.readString(PAGE)).results().map(it -> it.group(1));

    assertThat(listed)
        .as("the first table of %s, which is not generated", PAGE)
        .containsExactlyInAnyOrderElementsOf(JobRegistry.vocabulary().kinds().keySet());
  }

  private void describe(String kind, Vocabulary.Words words, List<Script> shipped) {
    var job = JobRegistry.job(kind);
    boolean isCluster = job.isInCluster() || job.application().isPresent();
    text.append("\n## `%s`\n\n".formatted(kind));
    item(
        "Examples",
        shipped.stream()
            .filter(it -> it.workload().kind().equals(kind))
            .map(it -> "[`%1$s`](../../../conf/scenarios/%1$s.conf)".formatted(it.name()))
            .toList());
    item("Nodes", List.of(job.fewest() + " or more" + (isCluster ? ", in a Pekko cluster" : "")));
    item(
        "Settings",
        words.settings().entrySet().stream()
            .map(
                it ->
                    "`%s` (%s)"
                        .formatted(it.getKey(), it.getValue().name().toLowerCase(Locale.ROOT)))
            .toList());
    if (job.application().isPresent()) {
      names("Checks", job.checks());
    } else {
      item("Checks", job.checkers().stream().map(WorkloadsPageTest::link).toList());
    }
    names("Conditions", words.reached());
    names("Triggers", words.tracePoints());
    names("Targets", words.roles());
    names("Extra faults", words.faults());
    names("Twins", words.twins());
  }

  private static String link(Checker checker) {
    String type = checker.getClass().getNestHost().getName();
    String module =
        type.startsWith("dev.troupe.checkers.") ? "testing/checkers" : "demos/scenarios";
    return "[`%s`](../../%s/src/main/java/%s.java)"
        .formatted(checker.name(), module, type.replace('.', '/'));
  }

  private void names(String label, List<String> names) {
    item(label, names.stream().map(name -> "`" + name + "`").toList());
  }

  private void item(String label, List<String> values) {
    if (!values.isEmpty()) {
      text.append("- **%s:** %s\n".formatted(label, String.join(", ", values)));
    }
  }
}
