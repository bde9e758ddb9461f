package dev.troupe.scenarios.blackfriday.checkers;

/** Checks that phi reaches its threshold on every other node within 15 s of a crash. */
public final class PhiDetectsTheCrash {
  public static final String NAME = "phi-detects-the-crash";

  /** That of the default heartbeat profile. Lost heartbeats can cause a suspicion below it. */
  public static final long THRESHOLD = 8;

  private PhiDetectsTheCrash() {}

  public static String check(Timeline run, Cases cases) {
    for (Observation it : Observation.all(run)) {
      var suspicion = it.verdict(it.levels()).filter(level -> !level.text("to").equals("HEALTHY"));
      boolean isReached = suspicion.filter(level -> level.number("phi") >= THRESHOLD).isPresent();
      // After a suspicion below the threshold, phi is next recorded with the failure. An observer
      // that has lost other nodes too may withhold that.
      boolean isDue = suspicion.isPresent() ? it.allHadTime() : it.hadTime();
      if (isReached || isDue) {
        cases.check(
            isReached,
            "%s did not reach a phi of 8 for %s within 15 s of its crash",
            it.observer(),
            it.node());
      } else {
        cases.skip(1, Observation.INTERRUPTED);
      }
    }
    return cases.summary("%d observers suspected the crashed node".formatted(cases.count()));
  }
}
