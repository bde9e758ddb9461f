package dev.troupe.reports.html;

import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.p;
import static j2html.TagCreator.summary;

import dev.troupe.harness.recording.Recording;
import dev.troupe.reports.lanes.Side;
import dev.troupe.reports.messages.CausalOrder;
import dev.troupe.reports.messages.Flights;
import dev.troupe.reports.messages.Kinds;
import dev.troupe.reports.messages.LamportChart;
import dev.troupe.reports.messages.Scene;
import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.Texts;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;

/** The report's section with the messages around the point at which twin and pattern diverge. */
final class MessagesSection {

  private record Shown(Side side, Scene scene, Axis axis, Flights flights) {}

  private MessagesSection() {}

  static DomContent of(List<Side> sides) {
    List<Scene> scenes =
        sides.stream().map(side -> Scene.of(side.recording(), side.timeline())).toList();
    // Use one scale for both, with the anchors aligned.
    double before = scenes.stream().mapToDouble(Scene::before).max().orElse(0);
    double after = scenes.stream().mapToDouble(Scene::after).max().orElse(1);
    double late =
        sides.stream().mapToDouble(side -> Flights.late(side.recording())).max().orElse(0);
    List<Shown> shown = new ArrayList<>();
    for (int i = 0; i < sides.size(); i++) {
      Axis axis = scenes.get(i).axis(before, after);
      shown.add(
          new Shown(
              sides.get(i),
              scenes.get(i),
              axis,
              Flights.of(sides.get(i).recording(), scenes.get(i), axis, late)));
    }
    Kinds kinds = new Kinds(shown.stream().flatMap(one -> one.flights().all().stream()).toList());
    return j2html.TagCreator.section(
        h2("Message by message"),
        p("The decisive %s ms, enlarged, with the messages between the nodes. Times are as above."
                .formatted(Texts.number(Math.round((before + after) * 1000))))
            .withClass("note"),
        Legend.messages(kinds, late),
        div(each(shown, one -> chart(one, kinds))));
  }

  private static DomContent chart(Shown shown, Kinds kinds) {
    return div(
        Page.heading(shown.side()),
        p(Texts.clean(shown.scene().why() + " " + count(shown))).withClass("note"),
        div(LamportChart.draw(shown.side(), shown.axis(), shown.flights(), kinds))
            .withClass("chart"),
        byCause(shown, kinds));
  }

  /** Draws the same scene ordered by Lamport clock. */
  private static DomContent byCause(Shown shown, Kinds kinds) {
    Recording ordered =
        CausalOrder.of(shown.side().recording(), shown.axis(), shown.scene().anchor());
    Axis axis = CausalOrder.axis(ordered);
    Flights flights = Flights.of(ordered, shown.scene(), axis, Double.MAX_VALUE);
    Side side = Side.of(shown.side().role(), shown.side().judged(), ordered);
    return details(
        summary("In causal order"),
        p("Ordered by Lamport clock: every event is to the right of its causes.").withClass("note"),
        div(LamportChart.draw(side, axis, flights, kinds)).withClass("chart"));
  }

  private static String count(Shown shown) {
    int messages = shown.flights().messages();
    int arrows = shown.flights().all().size();
    long leftOut = shown.side().recording().traffic().leftOut();
    if (messages == 0) {
      return leftOut > 0
          ? "The run was too long to keep the messages from this time."
          : "No messages were recorded.";
    }
    return messages == arrows
        ? Texts.count(messages, "message") + "."
        : "%s in %s: ×n stands for n messages of the same kind."
            .formatted(Texts.count(messages, "message"), Texts.count(arrows, "arrow"));
  }
}
