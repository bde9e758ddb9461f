package dev.troupe.scenarios.coordination.checkers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks that each watcher sees every change exactly once, in order. */
public final class EveryChangeOnce extends NamedChecker {
  public EveryChangeOnce() {
    super("every-change-once");
  }

  @Override
  public CheckResult check(History history) {
    var written = new TreeSet<Long>();
    CoordinationHistory.ok(history, "write")
        .forEach(call -> written.add(CoordinationHistory.result(call).number("revision")));
    var watchers = new TreeMap<String, List<Call>>();
    for (Call look : CoordinationHistory.ok(history, "watch")) {
      watchers
          .computeIfAbsent(
              CoordinationHistory.argument(look).text("node"), any -> new ArrayList<>())
          .add(look);
    }
    var evidence = new ArrayList<String>();
    long seen = 0;
    for (var watcher : watchers.entrySet()) {
      var missing = new TreeSet<>(written);
      long last = 0;
      for (Call look : watcher.getValue()) {
        for (JsonNode revision :
            Values.list(
                Values.result(look), Values.result(look).value().path("revisions"), "revisions")) {
          if (revision.longValue() <= last) {
            evidence.add("%s saw revision %s after %d".formatted(watcher.getKey(), revision, last));
          }
          last = revision.longValue();
          missing.remove(last);
          seen++;
        }
      }
      // It cannot have seen changes after its last poll.
      Call newest = watcher.getValue().getLast();
      missing.tailSet(CoordinationHistory.result(newest).number("up_to"), false).clear();
      if (!missing.isEmpty()) {
        evidence.add(
            "%s never saw %d changes, the first of them revision %d"
                .formatted(watcher.getKey(), missing.size(), missing.first()));
      }
    }
    if (written.isEmpty() || seen == 0) {
      return unknown("%d changes were made, and %d seen".formatted(written.size(), seen));
    }
    return evidence.isEmpty()
        ? holds("%d watchers saw all of %d changes".formatted(watchers.size(), written.size()))
        : broken(evidence.getFirst(), evidence);
  }
}
