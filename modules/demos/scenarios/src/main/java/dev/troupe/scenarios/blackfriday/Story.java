package dev.troupe.scenarios.blackfriday;

import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.Operation;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.scenarios.blackfriday.checkers.PhiDetectsTheCrash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes what followed the last crash of a run. Each line comes from an event of the trace, and
 * is omitted if that event did not occur before the next fault. A run without a crash has no story.
 */
final class Story {

  private record Line(double seconds, String text) {}

  private final Recording run;
  private final List<Line> lines = new ArrayList<>();

  private Story(Recording run) {
    this.run = run;
  }

  static List<String> of(Recording run) {
    var story = new Story(run);
    Optional<TraceEvent> crash = last(story.events("crashed"));
    if (crash.isEmpty()) {
      return List.of();
    }
    story.tellCustomers();
    story.tellCrash(crash.get());
    story.tellAudit();
    return story.lines.stream()
        .sorted(Comparator.comparingDouble(Line::seconds))
        .map(line -> String.format(Locale.ROOT, "%5.1f s  %s", line.seconds(), line.text()))
        .toList();
  }

  private void tellCustomers() {
    long checkouts = run.calls("checkout", Operation.Type.OK);
    if (checkouts > 0) {
      lines.add(
          new Line(
              0,
              "Customers fill carts on %d nodes; %s accepted in all."
                  .formatted(run.nodes().size(), count(checkouts, "checkout"))));
    }
  }

  private void tellCrash(TraceEvent crash) {
    String node = crash.node();
    String order =
        last(events("charged")
                .filter(it -> it.node().equals(node) && it.atMicros() <= crash.atMicros()))
            .map(it -> ", after it has charged " + it.text("order"))
            .orElse("");
    add(crash, "%s is killed%s. Its heartbeats stop.".formatted(node, order));
    tellFirst(
        after(crash, "level-changed").filter(has("peer", node)).filter(has("to", "SUSPECT")),
        it ->
            (it.number("phi") >= PhiDetectsTheCrash.THRESHOLD
                    ? "Phi crosses the threshold: at %d, %s suspects %s."
                    : "Heartbeats are missing: at a phi of %d, %s suspects %s.")
                .formatted(it.number("phi"), it.node(), node));
    tellFirst(
        after(crash, "member-failed").filter(has("member", node)),
        it ->
            "Gossip marks %s as failed, on the word of %s."
                .formatted(node, count(it.number("accusers"), "member")));
    tellHints(crash);
    tellSagas(crash);
    after(crash, "restarted")
        .filter(it -> it.node().equals(node))
        .findFirst()
        .ifPresent(this::tellReturn);
    nextFault(crash).ifPresent(it -> add(it, "Another fault begins, so this account ends."));
  }

  private void tellHints(TraceEvent crash) {
    String node = crash.node();
    var stored = after(crash, "hints-stored").filter(has("target", node)).toList();
    tellFirst(
        stored.stream(),
        it -> "A write that %s has missed is kept as a hint, by %s.".formatted(node, it.node()));
    var replayed = after(crash, "hints-replayed").filter(has("target", node)).toList();
    last(replayed.stream())
        .ifPresent(
            it ->
                add(
                    it,
                    "The hints are replayed: %s receives %s."
                        .formatted(node, count(sum(replayed.stream(), "hints"), "missed write"))));
  }

  private void tellSagas(TraceEvent crash) {
    long restart =
        after(crash, "restarted")
            .mapToLong(TraceEvent::atMicros)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    var all = after(crash, "sagas-recovered").toList();
    var moved = all.stream().filter(it -> it.atMicros() < restart).toList();
    var recovered = moved.isEmpty() ? all : moved;
    String hosts =
        recovered.stream()
            .map(TraceEvent::node)
            .distinct()
            .sorted()
            .collect(Collectors.joining(" and "));
    tellFirst(
        recovered.stream(),
        it ->
            "Unfinished sagas (%d) recover from their events, on %s."
                .formatted(sum(recovered.stream(), "sagas"), hosts));
  }

  private void tellReturn(TraceEvent restart) {
    String node = restart.node();
    Predicate<TraceEvent> soFar =
        has("target", node).and(it -> it.atMicros() <= restart.atMicros());
    long waiting =
        sum(events("hints-stored").filter(soFar), "hints")
            - sum(events("hints-replayed").filter(soFar), "hints")
            - sum(events("hints-transferred").filter(soFar), "hints");
    add(restart, "%s is started again. Hints have piled up for it: %d.".formatted(node, waiting));
    tellFirst(
        after(restart, "member-changed")
            .filter(has("member", node))
            .filter(has("status", "up"))
            .filter(it -> !it.node().equals(node)),
        it -> "%s rejoins: gossip tells %s that it is up.".formatted(node, it.node()));
    tellFirst(
        after(restart, "level-changed").filter(has("peer", node)).filter(has("to", "HEALTHY")),
        it -> "Heartbeats arrive again, and %s marks %s as healthy.".formatted(it.node(), node));
  }

  private void tellAudit() {
    var orders =
        run.history().calls("order").stream()
            .filter(it -> it.outcome() == Operation.Type.OK)
            .toList();
    long carts = orders.stream().map(Call::argument).distinct().count();
    long payments =
        orders.stream()
            .filter(it -> Values.result(it).value().findValuesAsText("effect").contains("charged"))
            .map(Call::argument)
            .distinct()
            .count();
    if (carts > 0) {
      lines.add(
          new Line(
              run.seconds(),
              "The audit reads %s through every node, and %s at the bank."
                  .formatted(count(carts, "cart"), count(payments, "payment"))));
    }
  }

  private void tellFirst(Stream<TraceEvent> events, Function<TraceEvent, String> text) {
    events.findFirst().ifPresent(event -> add(event, text.apply(event)));
  }

  private void add(TraceEvent event, String text) {
    lines.add(new Line(run.seconds(event), text));
  }

  private Stream<TraceEvent> events(String what) {
    return run.later().stream().filter(event -> event.what().equals(what));
  }

  private Stream<TraceEvent> after(TraceEvent start, String what) {
    long end = nextFault(start).map(TraceEvent::atMicros).orElse(Long.MAX_VALUE);
    return events(what).filter(it -> it.atMicros() > start.atMicros() && it.atMicros() < end);
  }

  private Optional<TraceEvent> nextFault(TraceEvent start) {
    return run.later().stream()
        .filter(it -> it.atMicros() > start.atMicros() && isFault(it))
        .findFirst();
  }

  private static boolean isFault(TraceEvent event) {
    return event.what().equals("link")
        ? !event.text("rule").equals("pass")
        : List.of("paused", "node-exited", "asked-to-leave").contains(event.what());
  }

  private static Predicate<TraceEvent> has(String detail, String value) {
    return event -> event.text(detail).equals(value);
  }

  private static Optional<TraceEvent> last(Stream<TraceEvent> events) {
    return events.reduce((earlier, later) -> later);
  }

  private static long sum(Stream<TraceEvent> events, String detail) {
    return events.mapToLong(event -> event.number(detail)).sum();
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
