package dev.troupe.reports.html;

import static j2html.TagCreator.article;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.li;
import static j2html.TagCreator.p;
import static j2html.TagCreator.span;
import static j2html.TagCreator.ul;

import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.reports.lanes.LatencyChart;
import dev.troupe.reports.lanes.Side;
import dev.troupe.reports.lanes.Timeline.Fate;
import dev.troupe.reports.lanes.Timeline.Tenure;
import dev.troupe.reports.outcome.Headline;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.simulation.chart.Texts;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;

/** The summary card with the verdict of the pattern or the twin. */
final class Cards {
  private Cards() {}

  static DomContent card(Side side) {
    RunVerdict verdict = side.judged().verdict();
    return article(
            div(
                    span(verdict.symbol()).withClass("seal"),
                    div(
                        p(side.role()).withClass("eyebrow"),
                        p(verdict.label()).withClass("verdict")))
                .withClass("card-head"),
            p(Texts.clean(Headline.reason(side.judged()))).withClass("reason"),
            ul(each(facts(side), fact -> li(fact))).withClass("facts"))
        .withClass("card v-" + verdict.label());
  }

  private static List<String> facts(Side side) {
    List<String> facts = new ArrayList<>();
    long stale = side.timeline().count(Fate.STALE);
    long refused = side.timeline().count(Fate.REFUSED);
    if (stale > 0) {
      facts.add(Texts.count(stale, "stale write") + " accepted");
    }
    if (refused > 0) {
      facts.add(Texts.count(refused, "stale write") + " refused");
    }
    long generations =
        side.timeline().tenures().stream().mapToLong(Tenure::generation).distinct().count();
    if (generations > 0) {
      facts.add(Texts.count(generations, "generation") + " led");
    }
    long answered = LatencyChart.count(side.recording(), Type.OK);
    long refusals = LatencyChart.count(side.recording(), Type.FAIL);
    long unknown = LatencyChart.count(side.recording(), Type.UNKNOWN);
    if (answered + refusals + unknown > 0) {
      String calls = side.role().equals("Application") ? "calls and audit reads" : "calls";
      facts.add(
          "%d %s answered, %d refused, %d unknown".formatted(answered, calls, refusals, unknown));
    }
    return facts;
  }
}
