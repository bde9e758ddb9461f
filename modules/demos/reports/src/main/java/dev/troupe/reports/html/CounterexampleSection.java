package dev.troupe.reports.html;

import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.li;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.text;
import static j2html.TagCreator.ul;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.Counterexample.Arrow;
import dev.troupe.reports.calls.CallAxis;
import dev.troupe.reports.calls.CounterexampleChart;
import dev.troupe.reports.lanes.Side;
import dev.troupe.simulation.chart.Texts;
import j2html.tags.DomContent;
import java.util.List;

/** The report's section with the counterexamples of failed checks. */
final class CounterexampleSection {
  private static final int MAX_CALLS = 100;

  private CounterexampleSection() {}

  /** Returns empty content if no check has a counterexample. */
  static DomContent of(List<Side> sides) {
    boolean any = sides.stream().anyMatch(side -> !withCounterexample(side).isEmpty());
    return any
        ? section(
            h2("Counterexample"),
            Legend.calls(),
            each(sides, side -> each(withCounterexample(side), check -> one(side, check))))
        : text("");
  }

  private static List<CheckResult> withCounterexample(Side side) {
    return side.judged().checks().stream()
        .filter(check -> check.counterexample().isPresent())
        .toList();
  }

  private static DomContent one(Side side, CheckResult check) {
    return div(
        h3(
            span(side.role()).withClass("role v-" + check.verdict().label()),
            code(Texts.clean(check.name()))),
        drawn(check.counterexample().orElseThrow()));
  }

  /**
   * Renders the explanation, chart and reasons. Truncates a counterexample that its checker has not
   * minimized.
   */
  static DomContent drawn(Counterexample whole) {
    Counterexample example = first(whole);
    int more = whole.steps().size() - example.steps().size();
    return div(
        p(Texts.clean(example.story())),
        div(CounterexampleChart.draw(example)).withClass("chart calls"),
        p("Time runs to the right. The chart shows the order of events, not their duration."
                + (more > 0 ? " And %d more calls.".formatted(more) : ""))
            .withClass("note"),
        ul(each(example.arrows(), arrow -> li(Texts.clean(describe(example, arrow)))))
            .withClass("evidence"));
  }

  private static Counterexample first(Counterexample whole) {
    int steps = Math.min(MAX_CALLS, whole.steps().size());
    return new Counterexample(
        whole.story(),
        whole.steps().subList(0, steps),
        whole.arrows().stream()
            .filter(arrow -> arrow.from() < steps && arrow.to() < steps)
            .limit(MAX_CALLS)
            .toList());
  }

  private static String describe(Counterexample example, Arrow arrow) {
    return "%s before %s: %s"
        .formatted(describe(example, arrow.from()), describe(example, arrow.to()), arrow.why());
  }

  private static String describe(Counterexample example, int index) {
    var step = example.steps().get(index);
    return "“%s” of process %d".formatted(CallAxis.text(step), step.call().invocation().process());
  }
}
