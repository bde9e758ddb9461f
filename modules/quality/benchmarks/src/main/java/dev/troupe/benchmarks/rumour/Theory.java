package dev.troupe.benchmarks.rumour;

/**
 * The expected behavior of push-pull gossip. For one partner per round, Demers et al. (1987, §1.3)
 * give the fraction that stays uninformed: p(1-1/n)^(n(1-p)) with push, and p² with pull. With
 * both, k partners, and a delivery probability a per message (a pull needs two): p' = p · (1 -
 * a²(1-p))^k · e^(-ka(1-p)).
 */
final class Theory {

  private Theory() {}

  /** Returns the rounds until the expected number of uninformed nodes is below one half. */
  static int rounds(Case run) {
    double arrives = 1 - run.loss();
    double ignorant = 1 - 1.0 / run.nodes();
    int rounds = 0;
    while (ignorant * run.nodes() >= 0.5) {
      double informed = 1 - ignorant;
      ignorant *=
          Math.pow(1 - arrives * arrives * informed, run.fanOut())
              * Math.exp(-run.fanOut() * arrives * informed);
      rounds++;
    }
    return rounds;
  }

  /** Returns the common estimate, log2 n. */
  static int claim(int nodes) {
    return (int) Math.round(Math.log(nodes) / Math.log(2));
  }
}
