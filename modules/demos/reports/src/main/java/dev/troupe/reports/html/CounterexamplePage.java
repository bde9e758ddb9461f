package dev.troupe.reports.html;

import static j2html.TagCreator.body;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.header;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.main;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Counterexample;
import dev.troupe.simulation.chart.Html;
import dev.troupe.simulation.chart.Texts;
import j2html.tags.DomContent;
import j2html.tags.specialized.HtmlTag;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** The result of one check, as a self-contained HTML file like the {@link Report}. */
public final class CounterexamplePage {
  private CounterexamplePage() {}

  /**
   * Writes the page, replacing the file. The same result gives the same bytes.
   *
   * @param title names what was checked, such as the history's file
   * @param result with or without a counterexample
   * @throws UncheckedIOException naming the file if it cannot be written
   */
  public static void write(String title, CheckResult result, Path file) {
    Html.write(page(title, result), file);
  }

  static HtmlTag page(String title, CheckResult result) {
    return Html.page(
        title,
        body(
            Html.patterns(),
            main(
                header(
                    p("Troupe · " + Texts.clean(result.name())).withClass("eyebrow"),
                    h1(Texts.clean(title)),
                    Tables.verdict(result)),
                iff(result.counterexample().map(CounterexamplePage::shown), content -> content),
                iff(!result.evidence().isEmpty(), section(Tables.evidence(result.evidence()))))));
  }

  private static DomContent shown(Counterexample example) {
    return section(h2("Counterexample"), Legend.calls(), CounterexampleSection.drawn(example));
  }
}
