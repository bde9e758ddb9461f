package dev.troupe.scenarios.timeline;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The true state of the nodes and links over time, from the faults in a history. Times are
 * microseconds since the workload started.
 */
public final class FaultTimeline {

  /** The state of a node. */
  public enum Condition {
    UP,
    PAUSED,
    DOWN
  }

  /**
   * The state of a directed link.
   *
   * @param latency the minimum delay, in microseconds
   * @param jitter the maximum additional delay
   */
  public record Link(boolean open, long latency, long jitter) {
    static final Link CLEAR = new Link(true, 0, 0);
    static final Link SHUT = new Link(false, 0, 0);

    public boolean isSlow() {
      return latency + jitter > 0;
    }
  }

  private record Ends(String from, String to) {
    boolean has(String node) {
      return from.equals(node) || to.equals(node);
    }
  }

  private final NavigableSet<Long> times = new TreeSet<>(List.of(Long.MIN_VALUE));
  private final Map<String, StateOverTime<Condition>> nodes = new TreeMap<>();
  private final Map<Ends, StateOverTime<Link>> links = new LinkedHashMap<>();
  private final Map<String, List<Long>> starts = new TreeMap<>();
  private final Map<String, List<Long>> deaths = new TreeMap<>();
  private final Map<String, Long> firstLeaves = new TreeMap<>();
  private final Map<Ends, List<Long>> losses = new LinkedHashMap<>();
  private final NavigableSet<Long> resets = new TreeSet<>();
  private final long begin;
  private final long end;
  private final long lastFault;
  private final long slack;

  private FaultTimeline(History history) {
    List<Fields> faults = fields(history, "fault");
    faults.stream()
        .sorted(
            Comparator.comparingLong(fault -> fault.number("at"))) // those of one in their order
        .forEach(this::take);
    List<Operation> all = history.operations();
    this.begin = all.isEmpty() ? 0 : all.getFirst().timeNanos();
    this.end = all.isEmpty() ? 0 : time(all.getLast());
    this.lastFault = faults.stream().mapToLong(Fields::index).max().orElse(-1);
    this.slack =
        fields(history, "machine").stream().mapToLong(it -> 1000 * it.number("slack-ms")).sum();
  }

  public static FaultTimeline of(History history) {
    return new FaultTimeline(history);
  }

  private static List<Fields> fields(History history, String function) {
    return history.calls(function).stream().map(Fields::argument).toList();
  }

  private void take(Fields fault) {
    long at = fault.number("at");
    String name = fault.text("node");
    var node = node(name);
    boolean down = node.at(at) == Condition.DOWN;
    times.add(at);
    switch (fault.text("what")) {
      case "crashed" -> {
        node.from(at, Condition.DOWN);
        deaths.computeIfAbsent(name, any -> new ArrayList<>()).add(at);
      }
      case "started" -> starts.computeIfAbsent(name, any -> new ArrayList<>()).add(at);
      case "asked-to-leave" -> firstLeaves.putIfAbsent(name, at);
      case "up" -> node.from(at, Condition.UP);
      case "paused" -> node.from(at, down ? Condition.DOWN : Condition.PAUSED);
      case "resumed" -> node.from(at, down ? Condition.DOWN : Condition.UP);
      case "link" -> link(at, new Ends(name, fault.text("to")), fault);
      default -> {} // irrelevant for reachability
    }
  }

  private void link(long at, Ends ends, Fields fault) {
    var link = link(ends.from(), ends.to());
    String rule = fault.text("rule");
    boolean wasOpen = link.at(at).open();
    link.from(
        at,
        switch (rule) {
          case "pass", "reset" -> Link.CLEAR;
          case "slow" ->
              new Link(true, 1000 * fault.number("latency-ms"), 1000 * fault.number("jitter-ms"));
          default -> Link.SHUT;
        });
    if (rule.equals("reset")) {
      resets.add(at);
    }
    if (rule.equals("reset") || wasOpen && !link.at(at).open()) {
      losses.computeIfAbsent(ends, any -> new ArrayList<>()).add(at);
    }
  }

  /** Returns the times of all faults and healings, and the minimum value. */
  public NavigableSet<Long> times() {
    return Collections.unmodifiableNavigableSet(times);
  }

  public StateOverTime<Condition> node(String node) {
    return nodes.computeIfAbsent(node, any -> new StateOverTime<>(Condition.UP));
  }

  public StateOverTime<Link> link(String from, String to) {
    return links.computeIfAbsent(new Ends(from, to), any -> new StateOverTime<>(Link.CLEAR));
  }

  public boolean areAllUp(long time) {
    return nodes.values().stream().allMatch(node -> node.at(time) == Condition.UP);
  }

  /** Whether at this moment the node runs, and each link from it and to it is open. */
  public boolean isReachable(String node, long time) {
    return node(node).at(time) == Condition.UP
        && links.entrySet().stream()
            .filter(link -> link.getKey().has(node))
            .allMatch(link -> link.getValue().at(time).open());
  }

  /** Returns whether at this time these nodes all run, with healthy links between them. */
  public boolean areWell(Collection<String> some, long time) {
    return some.stream().allMatch(node -> node(node).at(time) == Condition.UP)
        && links.entrySet().stream()
            .filter(
                link -> some.contains(link.getKey().from()) && some.contains(link.getKey().to()))
            .allMatch(link -> link.getValue().at(time).equals(Link.CLEAR));
  }

  /** Returns the times at which messages in flight on this link may have been lost. */
  public List<Long> losses(String from, String to) {
    var all = new ArrayList<>(losses.getOrDefault(new Ends(from, to), List.of()));
    all.addAll(deaths(from));
    all.addAll(deaths(to));
    all.sort(Comparator.naturalOrder());
    return all;
  }

  /** Returns whether a link was reset at this time. */
  public boolean isReset(long time) {
    return resets.contains(time);
  }

  /** The times at which a node went down. */
  public List<Long> deaths(String node) {
    return deaths.getOrDefault(node, List.of());
  }

  /** Returns whether a node had been asked to leave by this time. */
  public boolean wasAskedToLeave(String node, long time) {
    return firstLeaves.getOrDefault(node, Long.MAX_VALUE) <= time;
  }

  /** The times at which a node was started again. */
  public List<Long> starts(String node) {
    return starts.getOrDefault(node, List.of());
  }

  /** Returns the times at which a restarted node became ready. */
  public List<Long> returns(String node) {
    var course = node(node);
    return course.times().stream()
        .filter(at -> at > Long.MIN_VALUE && course.at(at - 1) == Condition.DOWN)
        .filter(at -> course.at(at) != Condition.DOWN)
        .toList();
  }

  public boolean isUpInTheEnd(String node) {
    return node(node).at(Long.MAX_VALUE) == Condition.UP;
  }

  /** Returns whether the call was invoked after the last fault. */
  public boolean isOver(Call call) {
    return call.invocation().index() > lastFault;
  }

  /** When this was recorded. */
  public long time(Operation operation) {
    return (operation.timeNanos() - begin) / 1000;
  }

  /** Returns the latest time in the history. */
  public long end() {
    return end;
  }

  /** Returns the extra delay to tolerate on a shared machine. */
  public long slack() {
    return slack;
  }
}
