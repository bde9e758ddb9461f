package dev.troupe.checkers.bank;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.form.EachKey;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks that every read shows the same accounts and the same total as the first read.
 *
 * <p>The verdict is unknown if there are fewer than two reads, or no transfer was acknowledged.
 */
public final class Bank implements Checker {
  public static final String NAME = "bank";
  public static final String WITH_OVERDRAFT = "bank-with-overdraft";
  private static final int SHOWN = 3;

  private final boolean overdraft;

  /**
   * Creates a checker.
   *
   * @param overdraft whether a balance may be negative
   */
  public Bank(boolean overdraft) {
    this.overdraft = overdraft;
  }

  @Override
  public String name() {
    return overdraft ? WITH_OVERDRAFT : NAME;
  }

  @Override
  public CheckResult check(History history) {
    return EachKey.evaluate(history, this::checkKey);
  }

  private CheckResult checkKey(History history) {
    List<Transfer> transfers = history.calls("transfer").stream().map(Transfer::of).toList();
    List<Snapshot> reads = Values.succeeded(history, "read").stream().map(Snapshot::of).toList();
    var findings = new Findings(name());
    for (Snapshot read : reads) {
      for (String fault : faults(read, reads.getFirst())) {
        findings.addDrawn(fault, () -> draw(fault, read, reads.getFirst(), transfers));
      }
    }
    long acknowledged = transfers.stream().filter(t -> Values.ok(t.call())).count();
    long total = reads.isEmpty() ? 0 : reads.getFirst().total();
    int faults = findings.count();
    return findings
        .ifBroken("%d %s in %d reads", faults, faults == 1 ? "fault" : "faults", reads.size())
        .unknownIf(
            reads.size() < 2 || acknowledged == 0,
            "nothing to check: %d reads and %d acknowledged transfers, at least 2 and 1 are needed",
            reads.size(),
            acknowledged)
        .elseHolds(
            reads.size(),
            "%d reads with a total of %d, %d transfers",
            reads.size(),
            total,
            acknowledged);
  }

  private List<String> faults(Snapshot read, Snapshot first) {
    List<String> faults = new ArrayList<>();
    if (!read.balances().keySet().equals(first.balances().keySet())) {
      faults.add(
          "%s: accounts %s, but the first read had %s"
              .formatted(read.where(), read.balances().keySet(), first.balances().keySet()));
    } else if (read.total() != first.total()) {
      faults.add(
          "%s: total %d, but the first read (%s) had %d"
              .formatted(read.where(), read.total(), first.where(), first.total()));
    }
    for (var it : read.balances().entrySet()) {
      if (!overdraft && it.getValue() < 0) {
        faults.add("%s: account %s has %d".formatted(read.where(), it.getKey(), it.getValue()));
      }
    }
    return faults;
  }

  /** Draws the read, the first read, and the transfers that it may have seen half applied. */
  private static Counterexample draw(
      String fault, Snapshot read, Snapshot first, List<Transfer> transfers) {
    List<Transfer> met =
        transfers.stream()
            .filter(t -> Values.possible(t.call()))
            .filter(t -> !t.call().endedBefore(read.call()) && !read.call().endedBefore(t.call()))
            .toList();
    long gap = Math.abs(read.total() - first.total());
    List<Transfer> half = met.stream().filter(t -> Math.abs(t.amount()) == gap).toList();
    Sketch sketch = new Sketch().context(first.call()).culprit(read.call());
    (half.isEmpty() ? met : half).stream().limit(SHOWN).forEach(t -> sketch.context(t.call()));
    String guess =
        half.isEmpty() ? "" : ". The difference is the amount of a transfer that ran meanwhile";
    return sketch.draw(fault + guess);
  }

  private record Transfer(Call call, long amount) {
    static Transfer of(Call call) {
      Fields fields = new Fields(call.invocation().index(), call.argument(), "bank");
      fields.key("from");
      fields.key("to");
      return new Transfer(call, fields.number("amount"));
    }
  }

  /** The result of one read. An account whose balance is null counts as absent. */
  private record Snapshot(Call call, SortedMap<String, Long> balances, long total) {
    static Snapshot of(Call call) {
      var result = Values.result(call);
      JsonNode accounts = result.value();
      if (!accounts.isObject()) {
        throw Values.bad(result, accounts, "the result", "an object of balances");
      }
      SortedMap<String, Long> balances = new TreeMap<>();
      long total = 0;
      for (var account : accounts.properties()) {
        if (!account.getValue().isNull()) {
          long balance = Values.number(result, account.getValue(), "the balance");
          balances.put(account.getKey(), balance);
          total = Values.sum(result, total, balance);
        }
      }
      return new Snapshot(call, balances, total);
    }

    String where() {
      return "read by operation %d".formatted(Values.result(call).index());
    }
  }
}
