package dev.troupe.simulation.explain;

import dev.troupe.simulation.explain.Entry.Kind;
import dev.troupe.simulation.explain.Entry.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/** The faults and cluster events of a run. It merges those that many nodes or shards repeat. */
final class ClusterHistory {

  /** The time within which gossip spreads an event to all nodes. */
  private static final long MERGE_NANOS = 5_000_000_000L;

  private static final int MAX_NAMES = 6;

  private static final Map<String, String> NODE_FAULTS =
      Map.of(
          "crash", " loses power",
          "kill", " is killed",
          "stop", " is asked to shut down",
          "start", " restarts",
          "add", " is added",
          "remove", " is removed",
          "pause", " is paused",
          "resume", " resumes");

  private static final Map<String, String> LINK_FAULTS =
      Map.of(
          "cut", "network cut",
          "held", "network stalls",
          "blackholed", "network drops packets",
          "repaired", "packet loss ends, but TCP waits to retransmit",
          "opened", "network heals");

  /** These and the constants of environment faults reach the recorder with a description. */
  private static final String DESCRIBED_ELSEWHERE = "cpu|clock|ended|sometimes|[A-Z_]+";

  private static final String ONE_WAY = " from {1} to {2}";

  private record Event(
      Position at,
      Kind kind,
      String template,
      SortedSet<String> subjects,
      SortedSet<String> objects) {}

  private final List<Event> events = new ArrayList<>();
  private final OutageHistory outages = new OutageHistory();

  void add(Position at, Kind kind, String template, String subject, String object) {
    var event =
        new Event(
            at, kind, template, new TreeSet<>(List.of(subject)), new TreeSet<>(List.of(object)));
    merge(events, event, (one, other) -> one.subjects.equals(other.subjects));
  }

  void nodeFault(Position at, String what, String node) {
    if (NODE_FAULTS.containsKey(what)) {
      nodeChanged(at, node, what, node + NODE_FAULTS.get(what));
    } else if (!what.matches(DESCRIBED_ELSEWHERE)) {
      add(at, Kind.FAULT, what.replace('-', ' ') + ": {1}", node, "");
    }
  }

  void nodeChanged(Position at, String node, String what, String text) {
    outages.changed(at.nanos(), node, "", what);
    add(new Position(at.index(), at.nanos(), at.step(), node), Kind.FAULT, text, "", "");
  }

  /** Adds the version to the line of a node that has just been restarted or added. */
  void startsRelease(String node, String version) {
    if (!events.isEmpty() && events.getLast().at.node().equals(node)) {
      Event start = events.removeLast();
      String text = start.template + " with version " + version;
      events.add(new Event(start.at, start.kind, text, start.subjects, start.objects));
    }
  }

  void linkFault(Position at, String what, String link) {
    if (LINK_FAULTS.containsKey(what)) {
      String[] ends = link.split(">", 2);
      outages.changed(at.nanos(), ends[0], ends[1], what);
      add(at, Kind.FAULT, LINK_FAULTS.get(what) + ONE_WAY, ends[0], ends[1]);
    }
  }

  /** Adds an event to a recent one that it matches, or else to the list. */
  private static void merge(List<Event> all, Event event, BiPredicate<Event, Event> matches) {
    long window = event.kind == Kind.FAULT ? 0 : MERGE_NANOS;
    for (Event known : all.reversed()) {
      if (event.at.nanos() - known.at.nanos() > window) {
        break;
      }
      if (known.template.equals(event.template) && matches.test(known, event)) {
        known.subjects.addAll(event.subjects);
        known.objects.addAll(event.objects);
        return;
      }
    }
    all.add(
        new Event(
            event.at,
            event.kind,
            event.template,
            new TreeSet<>(event.subjects),
            new TreeSet<>(event.objects)));
  }

  OutageHistory outages() {
    return outages;
  }

  List<Entry> entries() {
    List<Event> merged = new ArrayList<>();
    List<Event> sinceFault = new ArrayList<>(); // an event must not appear before its cause
    for (Event event : events) {
      if (!sinceFault.isEmpty() && sinceFault.getLast().kind != event.kind) {
        merged.addAll(sinceFault);
        sinceFault.clear();
      }
      merge(sinceFault, event, (one, other) -> one.objects.equals(other.objects));
    }
    merged.addAll(sinceFault);
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < merged.size(); i++) {
      Event event = merged.get(i);
      String text = event.template;
      if (i + 1 < merged.size() && areOppositeDirections(event, merged.get(i + 1))) {
        text = text.replace(ONE_WAY, " between {1} and {2}");
        i++;
      }
      text = text.replace("{1}", names(event.subjects)).replace("{2}", names(event.objects));
      entries.add(new Entry(event.at, event.kind, null, null, Description.plain(text)));
    }
    return entries;
  }

  private static boolean areOppositeDirections(Event one, Event other) {
    return one.template.endsWith(ONE_WAY)
        && one.template.equals(other.template)
        && one.at.nanos() == other.at.nanos()
        && one.subjects.equals(other.objects)
        && one.objects.equals(other.subjects);
  }

  private static String names(SortedSet<String> names) {
    String first = String.join(", ", names.stream().limit(MAX_NAMES).toList());
    return names.size() > MAX_NAMES
        ? first + " and " + (names.size() - MAX_NAMES) + " more"
        : first;
  }
}
