package dev.troupe.checkers.session;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.register.Registers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks one session guarantee, or all four. The package documentation has the definitions.
 *
 * <p>A read of a value that cannot have been written also breaks the check. The verdict is unknown
 * if no call of any session is constrained by an earlier one.
 */
public final class SessionGuarantee implements Checker {
  /** The name of the check of all four guarantees. */
  public static final String ALL = "session-guarantees";

  private final String name;
  private final List<Guarantee> guarantees;

  /** Creates a checker of one guarantee. */
  public SessionGuarantee(Guarantee guarantee) {
    this(guarantee.label(), List.of(guarantee));
  }

  private SessionGuarantee(String name, List<Guarantee> guarantees) {
    this.name = name;
    this.guarantees = guarantees;
  }

  /** Returns a checker that requires one version order to satisfy all four guarantees. */
  public static SessionGuarantee all() {
    return new SessionGuarantee(ALL, List.of(Guarantee.values()));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public CheckResult check(History history) {
    Registers registers = Registers.of(history);
    var findings = new Findings(name);
    for (int i = 0; i < registers.strayed().size(); i++) {
      findings.add(registers.impossible().get(i)).culprit(registers.strayed().get(i).call());
    }
    Set<String> keys = new LinkedHashSet<>(registers.writes().keySet());
    keys.addAll(registers.reads().keySet());
    long obligations = 0;
    for (String key : keys) {
      VersionGraph versions =
          new VersionGraph(
              guarantees,
              registers.writes().getOrDefault(key, List.of()),
              registers.reads().getOrDefault(key, List.of()),
              findings);
      obligations += versions.obligations();
      for (Contradiction contradiction : Contradiction.in(versions, Values.plain(key))) {
        findings.addDrawn(contradiction.story(), contradiction::draw);
      }
    }
    int checked = keys.size() + registers.strayed().size();
    return findings
        .ifBroken(
            "%d of %d keys or reads have no order of versions that fits", findings.count(), checked)
        .unknownIf(
            obligations == 0,
            "nothing to check: no session made a call that depends on an earlier one")
        .elseHolds(
            obligations,
            "%d calls on %d keys respect what their sessions did before",
            obligations,
            keys.size());
  }
}
