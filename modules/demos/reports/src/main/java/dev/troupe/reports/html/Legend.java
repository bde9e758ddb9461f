package dev.troupe.reports.html;

import static dev.troupe.harness.script.FaultKeyword.BACKUP_DISK;
import static dev.troupe.harness.script.FaultKeyword.BIT_ROT;
import static dev.troupe.harness.script.FaultKeyword.CALLBACK_HANGS;
import static dev.troupe.harness.script.FaultKeyword.CALLBACK_THROWS;
import static dev.troupe.harness.script.FaultKeyword.CRASH;
import static dev.troupe.harness.script.FaultKeyword.DISK_FAILS;
import static dev.troupe.harness.script.FaultKeyword.DISK_FULL;
import static dev.troupe.harness.script.FaultKeyword.DISK_SLOW;
import static dev.troupe.harness.script.FaultKeyword.DRIFT;
import static dev.troupe.harness.script.FaultKeyword.DROP;
import static dev.troupe.harness.script.FaultKeyword.EMPTY_DISK;
import static dev.troupe.harness.script.FaultKeyword.IDLE;
import static dev.troupe.harness.script.FaultKeyword.JUMP;
import static dev.troupe.harness.script.FaultKeyword.KILL;
import static dev.troupe.harness.script.FaultKeyword.LEAVE;
import static dev.troupe.harness.script.FaultKeyword.OLD_DISK;
import static dev.troupe.harness.script.FaultKeyword.OUTAGE;
import static dev.troupe.harness.script.FaultKeyword.PARTITION;
import static dev.troupe.harness.script.FaultKeyword.PAUSE;
import static dev.troupe.harness.script.FaultKeyword.POWER_CUT;
import static dev.troupe.harness.script.FaultKeyword.RECONFIGURE;
import static dev.troupe.harness.script.FaultKeyword.REFUSE;
import static dev.troupe.harness.script.FaultKeyword.RESTART_ACTOR;
import static dev.troupe.harness.script.FaultKeyword.ROLL;
import static dev.troupe.harness.script.FaultKeyword.SLOW;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.script.FaultKeyword;
import dev.troupe.reports.lanes.Timeline;
import dev.troupe.reports.messages.Kinds;
import dev.troupe.reports.shapes.Signs;
import dev.troupe.simulation.chart.LegendEntry;
import dev.troupe.simulation.chart.Svg;
import dev.troupe.simulation.chart.Texts;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The legends of the charts. */
public final class Legend {
  private Legend() {}

  /** Explains only the symbols that occur in these recordings. */
  public static DomContent of(List<Recording> recordings) {
    var shown = new Shown(recordings, recordings.stream().flatMap(Legend::drawnEvents).toList());
    var entries = new ArrayList<>(faults(shown));
    for (Marks.Sign sign : recordings.getFirst().marks().signs()) {
      entries.add(new LegendEntry(shown.any(sign::isOf), Signs.draw(sign, 14, 10), sign.words()));
    }
    entries.addAll(writes(shown));
    return LegendEntry.list(entries);
  }

  /** Unlisted events are drawn as bars or lines, and the others only if they are notable. */
  private static Stream<TraceEvent> drawnEvents(Recording run) {
    return Stream.concat(
        run.events().stream().filter(event -> run.marks().unlisted().contains(event.what())),
        Timeline.of(run).marks().stream().map(Timeline.Mark::event));
  }

  private static List<LegendEntry> faults(Shown shown) {
    return List.of(
        new LegendEntry(
            shown.event("leader-elected"),
            Svg.group("x")
                .with(
                    Svg.rect("fill g0", 1, 4, 9, 12),
                    Svg.rect("fill g1", 10, 4, 9, 12),
                    Svg.rect("fill g2", 19, 4, 9, 12)),
            "leads, a colour per generation"),
        shown.band("pause", "paused", PAUSE),
        shown.band("crash", "crashed", CRASH, KILL, ROLL, POWER_CUT),
        new LegendEntry(shown.fault(LEAVE), Svg.rect("band crash", 12, 2, 2, 16), "asked to leave"),
        shown.band("disk", "disk full, slow or failing", DISK_FULL, DISK_SLOW, DISK_FAILS),
        shown.band("crash", "restarted with new settings", RECONFIGURE),
        shown.band("crash", "outage of all nodes", OUTAGE),
        new LegendEntry(
            shown.fault(BIT_ROT, BACKUP_DISK),
            Svg.rect("band disk", 12, 2, 2, 16),
            "bit rot, or a backup"),
        shown.band("disk", "down while its disk is replaced", EMPTY_DISK, OLD_DISK),
        shown.band(
            "pause", "application code fails", CALLBACK_THROWS, CALLBACK_HANGS, RESTART_ACTOR),
        shown.band("slow", "clients idle", IDLE),
        shown.band("clock", "clock jumps or drifts", JUMP, DRIFT),
        new LegendEntry(
            shown.fault(PARTITION, DROP, REFUSE),
            Svg.rect("band cut", 1, 4, 26, 12),
            "outgoing link cut"),
        new LegendEntry(shown.fault(SLOW), Svg.rect("band slow", 1, 4, 26, 12), "slow"));
  }

  private static List<LegendEntry> writes(Shown shown) {
    return List.of(
        new LegendEntry(
            shown.event("write-accepted"),
            Svg.group("x")
                .with(
                    Svg.rect("fill g0", 7, 6, 3, 9),
                    Svg.rect("fill g0", 11, 3, 3, 12),
                    Svg.rect("fill g0", 15, 8, 3, 7),
                    Svg.line("base-line", 2, 15, 26, 15)),
            "writes accepted"),
        new LegendEntry(
            shown.event("write-refused"),
            Svg.path(
                "refused",
                Signs.cross(9, 10, 2.4) + Signs.cross(15, 10, 2.4) + Signs.cross(21, 10, 2.4)),
            "stale write refused"),
        new LegendEntry(
            shown.event("write-accepted"),
            Svg.group("x")
                .with(
                    Svg.rect("stale", 8, 5, 3, 11),
                    Svg.rect("stale", 12, 5, 3, 11),
                    Svg.rect("stale", 16, 5, 3, 11)),
            "stale write accepted"));
  }

  private record Shown(List<Recording> recordings, List<TraceEvent> events) {

    boolean event(String name) {
      return any(event -> event.what().equals(name));
    }

    boolean any(Predicate<TraceEvent> which) {
      return events.stream().anyMatch(which);
    }

    /** Explains a band of full height. */
    LegendEntry band(String style, String text, FaultKeyword... kinds) {
      return new LegendEntry(fault(kinds), Svg.rect("band " + style, 1, 2, 26, 16), text);
    }

    boolean fault(FaultKeyword... kinds) {
      return recordings.stream()
          .anyMatch(r -> r.faults().stream().anyMatch(f -> List.of(kinds).contains(f.kind())));
    }
  }

  /** Explains the colours and shapes of arrows. */
  public static DomContent messages(Kinds kinds, double late) {
    List<LegendEntry> entries = new ArrayList<>();
    kinds
        .legend()
        .forEach(
            (style, names) -> entries.add(new LegendEntry(arrow("message " + style, true), names)));
    entries.add(
        new LegendEntry(
            arrow("message late-message", true),
            "late: in flight for more than %s ms"
                .formatted(Texts.number(Math.round(late * 1000)))));
    entries.add(
        new LegendEntry(
            arrow("message lost-message", false)
                .with(Svg.path("shaft end-mark", Signs.cross(20, 15, 3.5))),
            "never received"));
    return LegendEntry.list(entries);
  }

  private static Svg arrow(String style, boolean arrives) {
    return Svg.group(style)
        .with(Svg.line("shaft", 4, 3, 20, 15))
        .condWith(arrives, Signs.head(4, 3, 24, 18));
  }

  /** Explains the bars of a counterexample. */
  static DomContent calls() {
    return LegendEntry.list(
        List.of(
            new LegendEntry(
                call("explained ok"), "fits an order that a correct system could produce"),
            new LegendEntry(call("culprit ok"), "fits no valid order"),
            new LegendEntry(call("context ok"), "context for the other calls"),
            new LegendEntry(
                call("context unknown"), "outcome unknown: it may take effect at any later time"),
            new LegendEntry(call("context fail"), "rejected: it had no effect"),
            new LegendEntry(
                Svg.group("call explained")
                    .with(
                        Svg.path("seal-mark", "M6 10a8 8 0 1 0 16 0a8 8 0 1 0 -16 0z"),
                        Svg.text("place middle", 14, 14, "1")),
                "position in that order")));
  }

  private static Svg call(String style) {
    return Svg.group("call " + style).with(Svg.rect("bar", 1, 4, 26, 12).attr("rx", "3"));
  }
}
