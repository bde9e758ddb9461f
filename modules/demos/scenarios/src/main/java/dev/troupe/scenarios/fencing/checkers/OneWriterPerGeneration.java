package dev.troupe.scenarios.fencing.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Checks that no two nodes wrote to the ledger in the same generation.
 *
 * <p>This is election safety ("at most one leader can be elected in a given term", Raft §5.2) as
 * the resource sees it. It deliberately does not check that generations increase from entry to
 * entry. That is the fence's job, and a ledger without a fence can violate it although the election
 * is correct.
 *
 * <p>Unknown if no read showed an entry.
 */
public final class OneWriterPerGeneration extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    // generation -> writer -> first entry by that writer
    Map<Long, Map<String, Booked>> writers = new TreeMap<>();
    for (LedgerRead read : InvoicingHistory.of(history).reads()) {
      for (Booked entry : read.booked()) {
        writers
            .computeIfAbsent(entry.generation(), any -> new TreeMap<>())
            .putIfAbsent(entry.writer(), entry);
      }
    }
    if (writers.isEmpty()) {
      return unknown("nothing to check: no read showed a booked invoice");
    }
    var findings = findings();
    var held = new StringJoiner(", ", "generation ", "");
    for (long generation : writers.keySet()) {
      var entries = writers.get(generation);
      held.add("%d by %s".formatted(generation, String.join(", ", entries.keySet())));
      if (entries.size() > 1) {
        var firsts = new StringJoiner(", ");
        entries.forEach(
            (writer, it) -> firsts.add("%s (first entry %d)".formatted(writer, it.number())));
        findings.add("generation %d has %d writers: %s", generation, entries.size(), firsts);
      }
    }
    return findings
        .ifBroken(
            "%d of %d generations have more than one writer", findings.count(), writers.size())
        .elseHolds(writers.size(), held.toString());
  }
}
