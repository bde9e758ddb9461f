package dev.troupe.harness.run;

import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Fault.Action;
import dev.troupe.harness.script.Fault.At;
import dev.troupe.harness.script.Fault.Link;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.Target;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Swarm testing (Groce et al., ISSTA 2012): each seed chooses a subset of the fault kinds to add to
 * the script, because one kind of fault can mask what another would reveal. The added faults become
 * ordinary faults of the script. Clock and disk faults are never added, because that would change
 * the runs of the regression seeds.
 */
public final class RandomFaults {

  /** The period after the first request in which faults are added. */
  private static final int WINDOW_MILLIS = 6_000;

  private static final int LONGEST_MILLIS = 2_000;
  private static final int MAX_OF_A_KIND = 2;

  /** Each kind has its own random stream, so that omitting one does not change the others. */
  private enum Kind {
    PAUSE,
    CRASH,
    CUT,
    DROP,
    SLOW,
    RESET,
    ISOLATE
  }

  private final Script script;
  private final List<String> others;
  private final List<Fault> faults = new ArrayList<>();

  private RandomFaults(Script script, List<String> others) {
    this.script = script;
    this.others = others;
    faults.addAll(script.faults());
  }

  /**
   * Returns the script with this seed's random faults added.
   *
   * @param others the nodes besides {@code node-1} to {@code node-N}
   */
  public static Script over(Script script, List<String> others, long seed) {
    var swarm = new RandomFaults(script, others);
    for (Kind kind : Kind.values()) {
      var random = new SplittableRandom(seed * 31 + kind.ordinal());
      if (random.nextBoolean()) {
        int count = 1 + random.nextInt(MAX_OF_A_KIND);
        for (int i = 0; i < count; i++) {
          swarm.draw(kind, random);
        }
      }
    }
    return script.withFaults(swarm.faults);
  }

  private void draw(Kind kind, RandomGenerator random) {
    var at = new At(Duration.ofMillis(random.nextInt(WINDOW_MILLIS)));
    var lasts = Optional.of(Duration.ofMillis(50 + random.nextInt(LONGEST_MILLIS)));
    Target one = node(random);
    Target other = node(random);
    switch (kind) {
      case PAUSE -> add(at, new Fault.OnNodes(one, ProcessFault.PAUSE), lasts);
      case CRASH -> add(at, new Fault.OnNodes(one, ProcessFault.CRASH), lasts);
      case CUT -> link(at, one, other, new LinkRule.Stall(), lasts);
      case DROP -> link(at, one, other, new LinkRule.Drop(), lasts);
      case SLOW -> {
        var latency = Duration.ofMillis(1 + random.nextInt(100));
        link(at, one, other, new LinkRule.Slow(latency, latency), lasts);
      }
      case RESET -> link(at, one, other, new LinkRule.Reset(), Optional.empty());
      case ISOLATE -> {
        Target all = new Target.Role("all");
        link(at, one, all, new LinkRule.Drop(), lasts);
        link(at, all, one, new LinkRule.Drop(), lasts);
      }
    }
  }

  /** Chooses any node, because the leader is not known yet. */
  private Target node(RandomGenerator random) {
    int number = random.nextInt(others.size() + script.nodes());
    return number < others.size()
        ? new Target.Role(others.get(number))
        : new Target.Node(number - others.size() + 1);
  }

  private void link(At at, Target from, Target to, LinkRule rule, Optional<Duration> lasts) {
    if (!from.equals(to)) {
      add(at, new Link(from, to, rule), lasts);
    }
  }

  private void add(At at, Action action, Optional<Duration> lasts) {
    faults.add(new Fault(at, action, lasts, 0));
  }
}
