package dev.troupe.cli.check;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.HistoryFile;
import dev.troupe.cli.support.TextFormat;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Formats a check's result for a terminal: the history, the verdict and the evidence. */
final class CheckReportText {

  private static final int SHOWN = 10;
  private static final int WIDEST = 48;
  private static final String INDENT = "          ";

  private final StringBuilder text = new StringBuilder();
  private final boolean colours;

  private CheckReportText(boolean colours) {
    this.colours = colours;
  }

  /**
   * Returns the lines, each with a line feed.
   *
   * @param colours whether to use ANSI colours
   */
  static String of(CheckReport report, boolean colours) {
    CheckReportText text = new CheckReportText(colours);
    text.history(report);
    text.verdict(report);
    report.result().counterexample().ifPresent(shown -> text.counterexample(report, shown));
    return text.text.toString();
  }

  private void history(CheckReport report) {
    HistoryFile file = report.file();
    line(
        "history:  %s (%s), %,d operations in %,d calls by %d process%s",
        TextFormat.clean(report.place()),
        file.format().label(),
        file.history().operations().size(),
        file.history().calls().size(),
        report.processes(),
        report.processes() == 1 ? "" : "es");
    if (file.nemesis() + file.other() > 0) {
      line(
          "ignored:  %,d operations of the nemesis, %,d lines without an operation; indices count the rest",
          file.nemesis(), file.other());
    }
    report
        .passedOver()
        .forEach(
            (function, calls) ->
                line(
                    "ignored:  %,d calls of %s, which %s does not check",
                    calls, TextFormat.clean(function), report.model()));
    if (file.absent() > 0) {
      line(
          "missing:  %,d operations, according to the file's indices; the verdict covers the others",
          file.absent());
    }
  }

  /** Omits evidence that the counterexample already shows. */
  private void verdict(CheckReport report) {
    CheckResult result = report.result();
    String story = result.counterexample().map(Counterexample::story).orElse("");
    line(
        "verdict:  %s, checked against %s%s",
        coloured(result.verdict()), report.model(), took(report.took()));
    wrapped(result.detail());
    List<String> evidence = result.evidence().stream().filter(one -> !story.contains(one)).toList();
    evidence.stream().limit(SHOWN).forEach(this::wrapped);
    int more = evidence.size() - SHOWN;
    if (more > 0) {
      wrapped("and %,d more".formatted(more));
    }
  }

  private static String took(Duration took) {
    return took.toSeconds() < 1
        ? ""
        : String.format(Locale.ROOT, " in %.1f s", took.toMillis() / 1e3);
  }

  private void counterexample(CheckReport report, Counterexample shown) {
    boolean isTold = report.result().detail().contains(shown.story());
    line(
        "shown by: %s",
        isTold ? "" : TextFormat.wrapped(TextFormat.clean(shown.story()), INDENT).strip());
    int width = shown.steps().stream().mapToInt(step -> step.text().length()).max().orElse(0);
    for (int i = 0; i < shown.steps().size(); i++) {
      step(report, shown.steps().get(i), Math.min(width, WIDEST));
      for (Counterexample.Arrow arrow : shown.arrows()) {
        if (arrow.from() == i) {
          int later = report.line(shown.steps().get(arrow.to()));
          line("%s  before line %d: %s", INDENT, later, TextFormat.clean(arrow.why()));
        }
      }
    }
  }

  private void step(CheckReport report, Counterexample.Step step, int width) {
    String text = TextFormat.clean(step.text());
    line(
        "%sline %-5d process %-3d %s  %s",
        INDENT,
        report.line(step),
        step.call().invocation().process(),
        text + " ".repeat(Math.max(0, width - text.length())),
        role(step));
  }

  private static String role(Counterexample.Step step) {
    return switch (step.role()) {
      case EXPLAINED ->
          step.place().isPresent() ? "takes effect as number " + step.place().getAsInt() : "";
      case CULPRIT -> "← cannot be explained";
      case CONTEXT -> "";
    };
  }

  private void wrapped(String sentence) {
    text.append(TextFormat.wrapped(TextFormat.clean(sentence), INDENT));
  }

  private void line(String format, Object... values) {
    text.append(String.format(Locale.ROOT, format, values).stripTrailing()).append('\n');
  }

  private String coloured(Verdict verdict) {
    String words =
        switch (verdict) {
          case HOLDS -> "✓ valid";
          case BROKEN -> "✗ invalid";
          case UNKNOWN -> "? unknown";
        };
    int colour =
        switch (verdict) {
          case HOLDS -> 32;
          case BROKEN -> 31;
          case UNKNOWN -> 33;
        };
    return colours ? "\u001b[" + colour + "m" + words + "\u001b[0m" : words;
  }
}
