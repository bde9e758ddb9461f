package dev.troupe.checkers.bounds;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.EachKey;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Every acknowledged element is in the final read, and what was seen stays.
 *
 * <ul>
 *   <li>lost (broken): acknowledged before a final read was invoked, and in none of them; or
 *       missing in any read that was invoked after another one had shown it, even if it comes back;
 *   <li>unexpected (broken): in a read, but no add of it that may have happened was invoked before
 *       the read ended;
 *   <li>duplicate (broken): more than once in one read;
 *   <li>never read (unknown): acknowledged after the final reads were invoked;
 *   <li>stale (counted): acknowledged, missing in a read after that, and there in the end.
 * </ul>
 *
 * Final are the reads after which no other was invoked; there are several when they overlap.
 * Unknown when there is none, or nothing was acknowledged before it.
 */
public final class SetBounds extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    return EachKey.evaluate(history, this::checkKey);
  }

  private CheckResult checkKey(History history) {
    Map<String, Element> elements = new LinkedHashMap<>();
    for (Call add : history.calls("add")) {
      if (add.argument().isNull()) {
        throw Values.bad(add.invocation(), add.argument(), "the value", "an element");
      }
      elements.computeIfAbsent(Values.key(add.argument()), Element::new).adds.add(add);
    }
    List<Elements> reads = Values.byCompletion(history, "read").map(Elements::of).toList();
    if (reads.isEmpty()) {
      return unknown("nothing to check: the set was never read");
    }
    return new Evaluation(elements, reads).result();
  }

  /** An element, and when it was first known to be there. */
  private record Element(String key, List<Call> adds) {
    Element(String key) {
      this(key, new ArrayList<>());
    }

    long acknowledgedAt() {
      return adds.stream()
          .filter(Values::ok)
          .mapToLong(Call::endIndex)
          .min()
          .orElse(Long.MAX_VALUE);
    }

    boolean mayBeIn(Call read) {
      return adds.stream().anyMatch(add -> Values.possible(add) && !read.endedBefore(add));
    }
  }

  /** One pass over one history. */
  private final class Evaluation {
    private final Map<String, Element> elements;
    private final List<Elements> reads;
    private final List<Elements> finals;
    private final Findings findings = findings();
    private int lost;
    private int unexpected;
    private int duplicates;
    private int stale;
    private int neverRead;
    private int checked;

    Evaluation(Map<String, Element> elements, List<Elements> reads) {
      this.elements = elements;
      this.reads = reads;
      long lastBegun =
          reads.stream().mapToLong(read -> read.call().invocation().index()).max().orElseThrow();
      this.finals = reads.stream().filter(read -> read.end() > lastBegun).toList();
    }

    CheckResult result() {
      reads.forEach(read -> read.times().forEach((key, times) -> checkContent(read, key, times)));
      elements.values().forEach(this::checkPresence);
      String counted =
          "%d elements: %d acknowledged and there, %d lost, %d stale, %d never read, %d unexpected, %d duplicates"
              .formatted(
                  elements.size(), checked - lost, lost, stale, neverRead, unexpected, duplicates);
      return findings
          .ifBroken(counted)
          .unknownIf(checked == 0 || neverRead > 0, counted + ": read again at the end")
          .elseHolds(checked, counted);
    }

    private void checkContent(Elements read, String key, int times) {
      Element element = elements.getOrDefault(key, new Element(key));
      if (times > 1) {
        duplicates++;
        fault(element, read, times + " times in the read by operation %d");
      }
      if (!element.mayBeIn(read.call())) {
        unexpected++;
        fault(element, read, "in the read by operation %d, but never added");
      }
    }

    private void checkPresence(Element element) {
      long acknowledged = element.acknowledgedAt();
      Elements shown = null; // the read that showed it and ended first
      Elements missed = null; // the first that had to show it and did not
      boolean late = false;
      for (Elements read : reads) {
        long begun = read.call().invocation().index();
        if (read.times().containsKey(element.key)) {
          shown = shown == null ? read : shown;
        } else if (shown != null && shown.end() < begun) {
          missed = missed == null ? read : missed;
        } else if (acknowledged < begun) {
          late = true;
        }
      }
      boolean there = finals.stream().anyMatch(read -> read.times().containsKey(element.key));
      Elements due =
          finals.stream()
              .filter(read -> acknowledged < read.call().invocation().index())
              .findFirst()
              .orElse(null);
      if (missed == null && !there) {
        missed = due;
      }
      if (missed != null) {
        lost++;
        checked++;
        String known =
            shown != null && shown.end() < missed.call().invocation().index()
                ? "shown by operation %d".formatted(shown.end())
                : "acknowledged by operation %d".formatted(acknowledged);
        Sketch sketch = fault(element, missed, known + ", missing in the read by operation %d");
        if (shown != null) {
          sketch.context(shown.call());
        }
      } else if (due != null) {
        checked++;
        stale += late ? 1 : 0;
      } else if (acknowledged < Long.MAX_VALUE && !there) {
        neverRead++;
      }
    }

    /**
     * @param format describes the violation, given the index of the read's completion
     */
    private Sketch fault(Element element, Elements read, String format) {
      Sketch sketch = findings.add("%s " + format, Values.plain(element.key), read.end());
      return findings.count() > 1
          ? sketch
          : sketch.context(element.adds.toArray(Call[]::new)).culprit(read.call());
    }
  }
}
