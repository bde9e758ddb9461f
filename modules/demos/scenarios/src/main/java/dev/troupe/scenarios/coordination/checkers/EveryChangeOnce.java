package dev.troupe.scenarios.coordination.checkers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks that each watcher sees every change exactly once, in order. */
public final class EveryChangeOnce extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var written = new TreeSet<Long>();
    Values.succeeded(history, "write")
        .forEach(call -> written.add(Fields.result(call).number("revision")));
    var polls = Values.succeeded(history, "watch");
    var watchers = new TreeMap<>(Values.grouped(polls, it -> Fields.argument(it).text("node")));
    var findings = findings();
    long seen = 0;
    for (var watcher : watchers.entrySet()) {
      var missing = new TreeSet<>(written);
      long last = 0;
      for (Call look : watcher.getValue()) {
        var result = Values.result(look);
        for (JsonNode revision :
            Values.list(result, result.value().path("revisions"), "revisions")) {
          if (revision.longValue() <= last) {
            findings.add("%s saw revision %s after %d", watcher.getKey(), revision, last);
          }
          last = revision.longValue();
          missing.remove(last);
          seen++;
        }
      }
      Call newest = watcher.getValue().getLast();
      var later = missing.tailSet(Fields.result(newest).number("up_to"), false);
      findings.skip(later.size(), "changes after a watcher's last poll");
      later.clear();
      if (!missing.isEmpty()) {
        findings.add(
            "%s never saw %d changes, the first of them revision %d",
            watcher.getKey(), missing.size(), missing.first());
      }
    }
    if (written.isEmpty() || seen == 0) {
      return unknown("%d changes were made, and %d seen", written.size(), seen);
    }
    return findings.elseHolds(
        seen, "%d watchers saw all of %d changes", watchers.size(), written.size());
  }
}
