package dev.troupe.checkers.bounds;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.form.EachKey;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.Operation;
import dev.troupe.checkers.history.Operation.Type;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that every read of a counter includes all additions acknowledged before it was invoked,
 * and otherwise only additions that were invoked before it completed and did not fail.
 *
 * <p>Unknown if no read followed an acknowledged addition.
 */
public final class CounterBounds extends NamedChecker {
  private static final int SHOWN = 8;

  @Override
  public CheckResult check(History history) {
    return EachKey.evaluate(history, ofKey -> new Sweep(ofKey).result());
  }

  private static Counterexample draw(History history, Call read, String story) {
    Sketch sketch = new Sketch().culprit(read);
    List<Call> adds =
        history.calls("add").stream()
            .filter(Values::possible)
            .filter(add -> !read.endedBefore(add))
            .toList();
    adds.stream().skip(Math.max(0, adds.size() - SHOWN)).forEach(sketch::context);
    return sketch.draw(
        adds.size() <= SHOWN
            ? story
            : "%s; the last %d of %d adds are drawn".formatted(story, SHOWN, adds.size()));
  }

  /** One pass over the lines, with running sums. */
  private final class Sweep {
    private final Findings findings = findings();
    private final History history;
    private int reads;
    private int checked;
    private int exact;
    // of acknowledged adds, and of those that began and did not fail; positive and negative apart
    private long surePlus;
    private long sureMinus;
    private long maybePlus;
    private long maybeMinus;
    private int acknowledged;

    /** The acknowledged additions when a read was invoked. */
    private record Sure(long plus, long minus, int adds) {}

    Sweep(History history) {
      this.history = history;
    }

    CheckResult result() {
      Iterator<Call> calls = history.calls().iterator();
      Map<Integer, Call> open = new LinkedHashMap<>(); // by process
      Map<Integer, Sure> atInvocation = new LinkedHashMap<>();
      for (Operation line : history.operations()) {
        boolean begins = line.type() == Type.INVOKE;
        Call call = begins ? calls.next() : open.remove(line.process());
        if (begins) {
          open.put(line.process(), call);
        }
        switch (call.function()) {
          case "add" -> add(line, call);
          case "read" -> {
            if (begins) {
              atInvocation.put(line.process(), new Sure(surePlus, sureMinus, acknowledged));
            } else if (line.type() == Type.OK) {
              read(call, line, atInvocation.get(line.process()));
            }
          }
          default -> {}
        }
      }
      return findings
          .ifBroken("%d of %d reads out of bounds", findings.count(), reads)
          .unknownIf(checked == 0, "nothing to check: no read came after an acknowledged add")
          .elseHolds(checked, "%d reads within bounds, %d exactly known", reads, exact);
    }

    private void add(Operation line, Call call) {
      long amount = Values.number(call.invocation(), call.argument(), "the amount");
      if (line.type() == Type.INVOKE && Values.possible(call)) {
        maybePlus = Values.sum(line, maybePlus, Math.max(amount, 0));
        maybeMinus = Values.sum(line, maybeMinus, Math.min(amount, 0));
      } else if (line.type() == Type.OK) {
        acknowledged++;
        surePlus += Math.max(amount, 0);
        sureMinus += Math.min(amount, 0);
      }
    }

    private void read(Call call, Operation line, Sure sure) {
      long value = Values.number(line, line.value(), "the result");
      long low = sure.plus() + maybeMinus;
      long high = maybePlus + sure.minus();
      reads++;
      checked += sure.adds() > 0 ? 1 : 0;
      exact += low == high ? 1 : 0;
      if (value < low || value > high) {
        String violation =
            "operation %d read %d, which must be %s: %d adds were acknowledged before it was invoked (operation %d)"
                .formatted(
                    line.index(),
                    value,
                    low == high ? String.valueOf(low) : "from %d to %d".formatted(low, high),
                    sure.adds(),
                    call.invocation().index());
        findings.addDrawn(violation, () -> draw(history, call, violation));
      }
    }
  }
}
