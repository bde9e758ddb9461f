package dev.troupe.checkers.convergence;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.register.Access;
import dev.troupe.checkers.register.Registers;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that after the settle mark all reads of a key return the same written value.
 *
 * <p>Unknown without a mark, or if a key was written after it or was not read by two replicas.
 */
public final class Convergence extends NamedChecker {

  private static final long NO_MARK = Long.MAX_VALUE;

  @Override
  public CheckResult check(History history) {
    Registers registers = Registers.of(history);
    long mark =
        Values.succeeded(history, "settle").stream()
            .mapToLong(Call::endIndex)
            .max()
            .orElse(NO_MARK);
    Findings findings = findings();
    for (int i = 0; i < registers.strayed().size(); i++) {
      findings.add(registers.impossible().get(i)).culprit(registers.strayed().get(i).call());
    }
    List<String> open = new ArrayList<>();
    int finalReads = 0;
    for (String key : registers.writes().keySet()) {
      List<Access> writes = registers.writes().get(key);
      List<Access> reads = after(mark, registers.reads().getOrDefault(key, List.of()));
      // A write in flight may make replicas differ.
      if (!writes.stream().allMatch(write -> isOver(write.call(), mark))) {
        open.add(Values.plain(key) + " was written after the settle mark");
        continue;
      }
      if (reads.stream().map(Access::session).distinct().count() < 2) {
        open.add(Values.plain(key) + " was not read by two replicas after the settle mark");
      }
      finalReads += reads.size();
      if (!reads.isEmpty()) {
        compare(writes, reads, findings);
      }
    }
    int keys = registers.writes().size();
    return findings
        .ifBroken("%d faults on %d keys", findings.count(), keys)
        .unknownIf(
            mark == NO_MARK,
            "no settle mark: record 'settle' when nothing is written or in flight any more")
        .unknownIf(keys == 0, "not checked: nothing was written")
        .unknownIf(!open.isEmpty(), "not checked: %s", String.join(", ", open))
        .elseHolds(finalReads, "%d keys agree in %d final reads", keys, finalReads);
  }

  /**
   * Returns whether the call is over at the mark, which also ends earlier calls of unknown outcome.
   */
  private static boolean isOver(Call call, long mark) {
    return Values.ok(call) ? call.endIndex() < mark : call.invocation().index() < mark;
  }

  private static List<Access> after(long mark, List<Access> reads) {
    return reads.stream().filter(read -> read.call().invocation().index() > mark).toList();
  }

  private static void compare(List<Access> writes, List<Access> reads, Findings findings) {
    Access first = reads.getFirst();
    for (Access read : reads) {
      if (!read.value().equals(first.value())) {
        findings
            .add(first.told() + ", but " + read.told())
            .context(first.call())
            .culprit(read.call());
        return;
      }
    }
    for (Access write : writes) {
      if (first.value().equals(Access.NOTHING) && Values.ok(write.call())) {
        findings
            .add(first.told() + " after " + write.told())
            .context(write.call())
            .culprit(first.call());
        return;
      }
    }
  }
}
