package dev.troupe.benchmarks.detection;

/** Detectors that differ in one threshold, and form one curve. */
enum Family {
  FAIL_AFTER("Troupe, fail-after"),
  ACCEPTABLE_PAUSE("Troupe, acceptable-pause"),
  SUSPECT_PHI("Troupe, suspect-phi"),
  UNGUARDED("Troupe without own-pause guard, fail-after"),
  TIMEOUT("fixed timeout"),
  PEKKO("Pekko's, acceptable pause"),
  PEKKO_PHI("Pekko's, phi");

  private final String title;

  Family(String title) {
    this.title = title;
  }

  boolean isOurs() {
    return this == FAIL_AFTER || this == ACCEPTABLE_PAUSE || this == SUSPECT_PHI;
  }

  @Override
  public String toString() {
    return title;
  }
}
