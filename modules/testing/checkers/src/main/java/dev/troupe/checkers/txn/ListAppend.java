package dev.troupe.checkers.txn;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.txn.Writers.Writer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks a list-append history against a consistency model. The package documentation describes the
 * format and the method.
 *
 * <p>The verdict is broken if the history has an anomaly that the model forbids; anomalies that it
 * allows are named in the detail. The verdict is unknown if no two committed transactions share a
 * key.
 */
public final class ListAppend implements Checker {
  private final Level asked;

  /**
   * Creates a checker.
   *
   * @param asked the model that the system claims, usually {@link Level#SERIALIZABLE}
   */
  public ListAppend(Level asked) {
    this.asked = Objects.requireNonNull(asked, "asked");
  }

  /** Returns the model's name. */
  @Override
  public String name() {
    return asked.label();
  }

  @Override
  public CheckResult check(History history) {
    List<Txn> txns = Txn.of(history);
    Writers writers = new Writers(txns);
    List<Finding> findings = new ArrayList<>();
    List<Versions> keys = versions(txns, findings);
    BitSet committed = committed(txns, keys, writers);
    keys.forEach(key -> new DirectAnomalies(key, writers, findings).find());

    Dependencies dependencies = new Dependencies(txns, committed);
    keys.forEach(key -> dependencies.add(key, writers));
    int met = dependencies.graph().edges();
    if (asked == Level.STRONG_SESSION_SERIALIZABLE) {
      dependencies.addProcessOrder();
    } else if (asked == Level.STRICT_SERIALIZABLE) {
      dependencies.addRealTime();
    }
    findings.addAll(Cycles.of(dependencies));
    findings.sort(Comparator.comparing(Finding::anomaly));
    return result(findings, committed.cardinality(), met);
  }

  private CheckResult result(List<Finding> findings, int committed, int met) {
    Optional<Level> weakest =
        findings.stream().map(finding -> finding.anomaly().forbiddenBy()).min(Level::compareTo);
    if (weakest.isPresent() && weakest.get().compareTo(asked) <= 0) {
      return CheckResult.broken(
              name(),
              "not %s: %s, in %d committed transactions"
                  .formatted(weakest.get().label(), anomalies(findings), committed),
              findings.stream().map(Finding::line).toList())
          .shownBy(smallest(findings).draw());
    }
    if (met == 0) {
      return CheckResult.unknown(
          name(),
          "nothing to check: no two of %d committed transactions met on a key"
              .formatted(committed));
    }
    return CheckResult.holds(
        name(),
        "%d committed transactions, %d dependencies%s"
            .formatted(
                committed,
                met,
                weakest
                    .map(level -> "; not %s: %s".formatted(level.label(), anomalies(findings)))
                    .orElse("")));
  }

  /** Returns the finding of the worst kind that involves the fewest transactions. */
  private static Finding smallest(List<Finding> sorted) {
    return sorted.stream()
        .filter(finding -> finding.anomaly() == sorted.getFirst().anomaly())
        .min(Comparator.comparingInt(finding -> finding.txns().size()))
        .orElseThrow();
  }

  private static String anomalies(List<Finding> findings) {
    return Values.grouped(findings, Finding::anomaly).entrySet().stream()
        .map(it -> it.getValue().size() + " " + it.getKey().label())
        .collect(Collectors.joining(", "));
  }

  /** The versions of each key that was read or appended to. */
  private static List<Versions> versions(List<Txn> txns, List<Finding> findings) {
    List<Observation> seen = new ArrayList<>();
    txns.stream().filter(Txn::ok).forEach(txn -> seen.addAll(Observation.of(txn, findings)));
    return Values.grouped(seen, Observation::key).entrySet().stream()
        .map(reads -> Versions.of(reads.getKey(), reads.getValue(), findings))
        .toList();
  }

  /**
   * Returns the acknowledged transactions, and those of unknown outcome whose appends were read.
   */
  private static BitSet committed(List<Txn> txns, List<Versions> keys, Writers writers) {
    BitSet committed = new BitSet();
    txns.stream().filter(Txn::ok).forEach(txn -> committed.set(txn.number()));
    for (Versions key : keys) {
      List<List<String>> reads = new ArrayList<>();
      reads.add(key.order());
      key.strays().forEach(stray -> reads.add(stray.all()));
      for (List<String> read : reads) {
        for (String element : read) {
          writers
              .of(key.key(), element)
              .map(Writer::txn)
              .filter(txn -> !txn.aborted())
              .ifPresent(txn -> committed.set(txn.number()));
        }
      }
    }
    return committed;
  }
}
