package dev.troupe.transactions.saga;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The plans that one shard has used last. Most sagas share theirs with many others. */
final class PlanCache {
  private static final int MAX_SIZE = 64;

  private record Key(String definition, int version, List<String> steps) {}

  private final Definitions definitions;
  private final SequencedMap<Key, Optional<Plan>> plans = new LinkedHashMap<>();

  PlanCache(Definitions definitions) {
    this.definitions = definitions;
  }

  /** Returns empty if this build lacks the saga's version. */
  Optional<Plan> find(Progress saga) {
    var key = new Key(saga.definition(), saga.version(), saga.stepNames());
    Optional<Plan> plan =
        plans.computeIfAbsent(
            key,
            any ->
                definitions
                    .find(key.definition(), key.version())
                    .map(it -> Plan.of(it, key.steps())));
    if (plans.size() > MAX_SIZE) {
      plans.pollFirstEntry();
    }
    return plan;
  }
}
