package dev.troupe.reports.html;

import static j2html.TagCreator.each;
import static j2html.TagCreator.li;
import static j2html.TagCreator.rawHtml;
import static j2html.TagCreator.span;
import static j2html.TagCreator.ul;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.AppliedFault.Kind;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.recording.Recording;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The legends, and the hatch patterns that all charts of a page share. */
final class Legend {
  private record Entry(boolean shown, Svg sign, String text) {
    Entry(Svg sign, String text) {
      this(true, sign, text);
    }
  }

  private Legend() {}

  /** Explains only the symbols that occur in these recordings. */
  static DomContent of(List<Recording> recordings) {
    var shown = new Shown(recordings);
    var entries = new ArrayList<>(faults(shown));
    for (Marks.Sign sign : recordings.getFirst().marks().signs()) {
      entries.add(new Entry(shown.any(sign::isOf), Signs.draw(sign, 14, 10), sign.words()));
    }
    entries.addAll(writes(shown));
    return list(entries);
  }

  private static List<Entry> faults(Shown shown) {
    return List.of(
        new Entry(
            shown.event("leader-elected"),
            Svg.group("x")
                .with(
                    Svg.rect("fill g0", 1, 4, 9, 12),
                    Svg.rect("fill g1", 10, 4, 9, 12),
                    Svg.rect("fill g2", 19, 4, 9, 12)),
            "leads, a colour per generation"),
        shown.band("pause", "paused", Kind.PAUSE),
        shown.band("crash", "crashed", Kind.CRASH, Kind.POWER_CUT),
        new Entry(shown.fault(Kind.LEAVE), Svg.rect("band crash", 12, 2, 2, 16), "asked to leave"),
        shown.band("disk", "disk full, slow or failing", Kind.DISK),
        shown.band("crash", "restarted with new settings", Kind.RECONFIGURE),
        shown.band("crash", "outage of all nodes", Kind.OUTAGE),
        new Entry(
            shown.fault(Kind.BIT_ROT, Kind.BACKUP),
            Svg.rect("band disk", 12, 2, 2, 16),
            "bit rot, or a backup"),
        shown.band("disk", "down while its disk is replaced", Kind.EMPTY_DISK, Kind.OLD_DISK),
        shown.band("pause", "application code fails", Kind.USER_CODE),
        shown.band("slow", "clients idle", Kind.IDLE),
        shown.band("clock", "clock jumps or drifts", Kind.JUMP, Kind.DRIFT),
        new Entry(
            shown.fault(Kind.CUT, Kind.DROP, Kind.REFUSE),
            Svg.rect("band cut", 1, 4, 26, 12),
            "outgoing link cut"),
        new Entry(shown.fault(Kind.SLOW), Svg.rect("band slow", 1, 4, 26, 12), "slow"));
  }

  private static List<Entry> writes(Shown shown) {
    return List.of(
        new Entry(
            shown.event("write-accepted"),
            Svg.group("x")
                .with(
                    Svg.rect("fill g0", 7, 6, 3, 9),
                    Svg.rect("fill g0", 11, 3, 3, 12),
                    Svg.rect("fill g0", 15, 8, 3, 7),
                    Svg.line("base-line", 2, 15, 26, 15)),
            "writes accepted"),
        new Entry(
            shown.event("write-refused"),
            Svg.path(
                "refused",
                Signs.cross(9, 10, 2.4) + Signs.cross(15, 10, 2.4) + Signs.cross(21, 10, 2.4)),
            "stale write refused"),
        new Entry(
            shown.event("write-accepted"),
            Svg.group("x")
                .with(
                    Svg.rect("stale", 8, 5, 3, 11),
                    Svg.rect("stale", 12, 5, 3, 11),
                    Svg.rect("stale", 16, 5, 3, 11)),
            "stale write accepted"));
  }

  private record Shown(List<Recording> recordings) {

    boolean event(String name) {
      return any(event -> event.what().equals(name));
    }

    boolean any(Predicate<TraceEvent> which) {
      return recordings.stream().anyMatch(r -> r.events().stream().anyMatch(which));
    }

    /** Explains a band of full height. */
    Entry band(String style, String text, Kind... kinds) {
      return new Entry(fault(kinds), Svg.rect("band " + style, 1, 2, 26, 16), text);
    }

    boolean fault(Kind... kinds) {
      return recordings.stream()
          .anyMatch(r -> r.faults().stream().anyMatch(f -> List.of(kinds).contains(f.kind())));
    }
  }

  /** Explains the colours and shapes of arrows. */
  static DomContent messages(Kinds kinds, double late) {
    List<Entry> entries = new ArrayList<>();
    kinds
        .legend()
        .forEach((style, names) -> entries.add(new Entry(arrow("message " + style, true), names)));
    entries.add(
        new Entry(
            arrow("message late-message", true),
            "late: in flight for more than %s ms"
                .formatted(Texts.number(Math.round(late * 1000)))));
    entries.add(
        new Entry(
            arrow("message lost-message", false)
                .with(Svg.path("shaft end-mark", Signs.cross(20, 15, 3.5))),
            "never received"));
    return list(entries);
  }

  private static Svg arrow(String style, boolean arrives) {
    return Svg.group(style)
        .with(Svg.line("shaft", 4, 3, 20, 15))
        .condWith(arrives, Signs.head(4, 3, 24, 18));
  }

  /** Explains the bars of a counterexample. */
  static DomContent calls() {
    return list(
        List.of(
            new Entry(call("explained ok"), "fits an order that a correct system could produce"),
            new Entry(call("culprit ok"), "fits no valid order"),
            new Entry(call("context ok"), "context for the other calls"),
            new Entry(
                call("context unknown"), "outcome unknown: it may take effect at any later time"),
            new Entry(call("context fail"), "rejected: it had no effect"),
            new Entry(
                Svg.group("call explained")
                    .with(
                        Svg.path("seal-mark", "M6 10a8 8 0 1 0 16 0a8 8 0 1 0 -16 0z"),
                        Svg.text("place middle", 14, 14, "1")),
                "position in that order")));
  }

  private static Svg call(String style) {
    return Svg.group("call " + style).with(Svg.rect("bar", 1, 4, 26, 12).attr("rx", "3"));
  }

  private static DomContent list(List<Entry> entries) {
    List<Entry> some = entries.stream().filter(Entry::shown).toList();
    return ul(each(some, entry -> li(icon(entry.sign()), span(Texts.clean(entry.text())))))
        .withClass("legend");
  }

  private static Svg icon(Svg sign) {
    return Svg.chart(28, 20, "").attr("width", "28").attr("height", "20").with(sign);
  }

  /** Returns the SVG patterns that the style sheet refers to. */
  static DomContent patterns() {
    return rawHtml(
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="0" height="0" class="defs" aria-hidden="true"><defs>\
        <pattern id="h-pause" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path class="h" d="M0 0v7"/></pattern>\
        <pattern id="h-crash" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path class="h" d="M0 0v7M0 0h7"/></pattern>\
        <pattern id="h-clock" width="7" height="7" patternUnits="userSpaceOnUse"><path class="h" d="M0 4h3"/></pattern>\
        <pattern id="h-disk" width="7" height="7" patternUnits="userSpaceOnUse"><path class="h" d="M4 0v3"/></pattern>\
        <pattern id="h-cut" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)"><path class="h" d="M0 0v5"/></pattern>\
        <pattern id="h-slow" width="6" height="6" patternUnits="userSpaceOnUse"><circle class="hd" cx="2" cy="2" r="1"/></pattern>\
        <linearGradient id="f-explained"><stop offset=".35" class="f-explained"/><stop offset="1" class="f-explained out"/></linearGradient>\
        <linearGradient id="f-culprit"><stop offset=".35" class="f-culprit"/><stop offset="1" class="f-culprit out"/></linearGradient>\
        <linearGradient id="f-context"><stop offset=".35" class="f-context"/><stop offset="1" class="f-context out"/></linearGradient>\
        </defs></svg>
        """);
  }
}
