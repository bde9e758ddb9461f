package dev.troupe.transactions.saga;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiPredicate;

/** The plans that one shard has used last. Most sagas share theirs with many others. */
final class PlanCache {
  private static final int MAX_SIZE = 64;

  /** Bounds the heap of plans with long lists, of which each length has its own. */
  private static final int MAX_STEPS = 16_000;

  private record Found(Progress saga, Optional<Plan> plan) {}

  private record Key(String definition, int version, List<String> steps) {}

  private final Definitions definitions;
  private final BiPredicate<Plan, Progress> fits;
  private final SequencedMap<Key, Optional<Plan>> plans = new LinkedHashMap<>();
  private int steps;

  /** One input asks for the same saga several times, and a lookup reads all of its steps. */
  private Optional<Found> latest = Optional.empty();

  PlanCache(Definitions definitions, BiPredicate<Plan, Progress> fits) {
    this.definitions = definitions;
    this.fits = fits;
  }

  /** Returns empty if this build lacks the saga's version, or the saga does not fit it. */
  @SuppressWarnings("ReferenceEquality") // A saga is immutable, and comparing it costs a lookup.
  Optional<Plan> find(Progress saga) {
    if (latest.isEmpty() || latest.get().saga() != saga) {
      latest = Optional.of(new Found(saga, lookUp(saga).filter(it -> fits.test(it, saga))));
    }
    return latest.get().plan();
  }

  private Optional<Plan> lookUp(Progress saga) {
    var key = new Key(saga.definition(), saga.version(), saga.stepNames());
    Optional<Plan> plan = plans.computeIfAbsent(key, this::create);
    while (plans.size() > MAX_SIZE || steps > MAX_STEPS) {
      steps -= plans.pollFirstEntry().getKey().steps().size();
    }
    return plan;
  }

  private Optional<Plan> create(Key key) {
    steps += key.steps().size();
    return definitions.find(key.definition(), key.version()).map(it -> Plan.of(it, key.steps()));
  }
}
