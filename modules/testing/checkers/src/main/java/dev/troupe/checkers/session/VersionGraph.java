package dev.troupe.checkers.session;

import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.graph.Digraph;
import dev.troupe.checkers.register.Access;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The required order of one key's versions. An edge means "not newer than".
 *
 * <p>Version 0 is the initial state; the others are the writes in invocation order. For each
 * guarantee and session, a chain of joints represents the newest version that constrains the
 * session's later calls. That keeps the graph linear in the size of the history.
 */
final class VersionGraph {
  private static final int ORDER = 1;

  /** The invocation or completion of a session's call. */
  private record Event(long index, boolean begins, Access access) {}

  private final List<Access> writes;
  private final Map<String, Integer> versions = new LinkedHashMap<>();
  private final Digraph graph;
  private final Map<Integer, Access> reasons = new TreeMap<>();
  private final Findings findings;
  private int obligations;

  /**
   * @param findings receives the calls whose version number contradicts another's
   */
  VersionGraph(
      List<Guarantee> guarantees, List<Access> writes, List<Access> reads, Findings findings) {
    this.findings = findings;
    this.writes = writes;
    this.graph = new Digraph(writes.size() + 1);
    versions.put(Access.NOTHING, 0);
    for (Access write : writes) {
      versions.put(write.value(), versions.size());
      graph.edge(0, versions.size() - 1, ORDER);
    }
    List<Access> all = new ArrayList<>(writes);
    all.addAll(reads);
    numbered(all);
    Map<String, List<Event>> sessions = new LinkedHashMap<>();
    for (Access access : all) {
      List<Event> events = sessions.computeIfAbsent(access.session(), any -> new ArrayList<>());
      events.add(new Event(access.call().invocation().index(), true, access));
      if (Values.ok(access.call())) {
        events.add(new Event(access.call().endIndex(), false, access));
      }
    }
    for (List<Event> events : sessions.values()) {
      events.sort(Comparator.comparingLong(Event::index));
      guarantees.forEach(guarantee -> oblige(guarantee, events));
    }
  }

  Digraph graph() {
    return graph;
  }

  /** Returns the number of calls that an earlier call constrained. */
  int obligations() {
    return obligations;
  }

  /**
   * Returns the call that caused an edge; null for edges from the initial state or from version
   * numbers.
   */
  Access reason(int edge) {
    return reasons.get(edge);
  }

  String value(int version) {
    return version == 0 ? "nothing" : Values.plain(writes.get(version - 1).value());
  }

  private void oblige(Guarantee guarantee, List<Event> session) {
    int past = -1;
    for (Event event : session) {
      Access access = event.access();
      int version = versions.get(access.value());
      if (event.begins() && guarantee.concerns(access) && past >= 0) {
        reasons.put(graph.edge(past, version, ORDER), access);
        obligations++;
      }
      if (!event.begins() && guarantee.obliges(access)) {
        int newer = graph.joint();
        if (past >= 0) {
          graph.edge(past, newer, ORDER);
        }
        reasons.put(graph.edge(version, newer, ORDER), access);
        past = newer;
      }
    }
  }

  /**
   * Adds the order of the store's version numbers, and checks that numbers and values match one to
   * one.
   */
  private void numbered(List<Access> all) {
    TreeMap<Long, Access> byNumber = new TreeMap<>();
    Map<String, Access> byValue = new LinkedHashMap<>();
    for (Access access : all) {
      if (access.version().isEmpty()) {
        continue;
      }
      Access other = byNumber.putIfAbsent(access.version().getAsLong(), access);
      Access same = byValue.putIfAbsent(access.value(), access);
      if (other != null && !other.value().equals(access.value())) {
        contradiction(access, other, "two values have one version");
      }
      if (same != null && !same.version().equals(access.version())) {
        contradiction(access, same, "one value has two versions");
      }
    }
    int before = -1;
    for (Access access : byNumber.values()) {
      int version = versions.get(access.value());
      if (before >= 0) {
        graph.edge(before, version, ORDER);
      }
      before = version;
    }
  }

  private void contradiction(Access one, Access other, String what) {
    findings.add("%s: %s, and %s", what, withVersion(one), withVersion(other)).culprit(one.call());
  }

  private static String withVersion(Access access) {
    return access.told() + " with version " + access.version().getAsLong();
  }
}
