package dev.troupe.scenarios.sagas.checkers.views;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks that at the end the view of payments has each payment and each refund exactly once. */
public final class ViewEqualsEvents extends NamedChecker {
  /** The totals of one customer on one day. */
  private record Sums(long payments, long charged, long refunds, long refunded) {
    static final Sums NONE = new Sums(0, 0, 0, 0);

    Sums with(boolean isRefund, long cents) {
      return isRefund
          ? new Sums(payments, charged, refunds + 1, refunded + cents)
          : new Sums(payments + 1, charged + cents, refunds, refunded);
    }

    @Override
    public String toString() {
      return "%d payments of %d cents and %d refunds of %d"
          .formatted(payments, charged, refunds, refunded);
    }
  }

  @Override
  public CheckResult check(History history) {
    var reads = Values.succeeded(history, "read-payments");
    if (reads.isEmpty()) {
      return unknown("the payments were not read at the end");
    }
    var read = Fields.result(reads.getLast());
    var due = due(read);
    var shown = shown(read);
    var days = new TreeSet<>(due.keySet());
    days.addAll(shown.keySet());
    var findings = findings();
    for (String day : days) {
      var wanted = due.getOrDefault(day, Sums.NONE);
      var found = shown.getOrDefault(day, Sums.NONE);
      if (!wanted.equals(found)) {
        findings.add("%s: the payment service has %s, the view %s", day, wanted, found);
      }
    }
    long entries = due.values().stream().mapToLong(it -> it.payments() + it.refunds()).sum();
    return findings
        .unknownIf(entries == 0, "no payments were made")
        .elseHolds(entries, "%d payments and refunds, each once", entries);
  }

  private static SortedMap<String, Sums> due(Fields read) {
    var due = new TreeMap<String, Sums>();
    for (Fields entry : read.list("entries")) {
      String order = entry.text("order");
      String day =
          entry.text("at").substring(0, "2026-12-24".length())
              + " "
              + order.substring(0, order.lastIndexOf('/'));
      boolean isRefund = entry.text("kind").equals("refunded");
      due.put(day, due.getOrDefault(day, Sums.NONE).with(isRefund, entry.number("cents")));
    }
    return due;
  }

  private static SortedMap<String, Sums> shown(Fields read) {
    var shown = new TreeMap<String, Sums>();
    for (Fields day : read.list("days")) {
      shown.put(
          day.text("day") + " " + day.text("customer"),
          new Sums(
              day.number("payments"),
              day.number("charged"),
              day.number("refunds"),
              day.number("refunded")));
    }
    return shown;
  }
}
