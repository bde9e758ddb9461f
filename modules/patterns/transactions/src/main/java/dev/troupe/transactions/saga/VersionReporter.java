package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.passivation.ItemStore;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import dev.troupe.transactions.passivation.Passivation.Item;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;

/** Reports one shard's sagas per version, and counts those that an earlier release has stored. */
final class VersionReporter {
  private static final Duration REPORT_DELAY = Duration.ofSeconds(5);
  private static final int SAGAS_PER_READ = 200;

  private final SagaShard.Spec spec;
  private final ItemStore<SagaState> store;
  private final WaitingSagas waiting;
  private final EffectFactories<Wire, SagaState> effects;
  private final BiConsumer<Continuation<SagaState>, Duration> timer;
  private boolean isScheduled;

  /**
   * @param timer runs a continuation as a command of the shard, after a delay
   */
  VersionReporter(
      SagaShard.Spec spec,
      ItemStore<SagaState> store,
      WaitingSagas waiting,
      EffectFactories<Wire, SagaState> effects,
      BiConsumer<Continuation<SagaState>, Duration> timer) {
    this.spec = spec;
    this.store = store;
    this.waiting = waiting;
    this.effects = effects;
    this.timer = timer;
  }

  List<ShardVersions.Version> versions(SagaState state) {
    var runnable = spec.host().orElseThrow().runnableVersions();
    var counts = state.table().unfinishedByVersion();
    runnable.forEach(it -> counts.putIfAbsent(it, 0L));
    var edited = new TreeMap<Integer, Long>();
    for (RequestKey id : state.table().setbacks().withoutDefinition()) {
      state.table().find(id).ifPresent(it -> edited.merge(it.version(), 1L, Long::sum));
    }
    return counts.entrySet().stream()
        .map(
            it -> {
              boolean canRun =
                  runnable.contains(it.getKey()) || it.getKey() == ShardVersions.UNCOUNTED;
              return new ShardVersions.Version(
                  it.getKey(),
                  it.getValue(),
                  canRun ? edited.getOrDefault(it.getKey(), 0L) : it.getValue(),
                  canRun);
            })
        .toList();
  }

  /** Updates the gauges soon. Doing so for every saga would cost more than the saga. */
  void changed() {
    if (!isScheduled && spec.host().isPresent()) {
      isScheduled = true;
      timer.accept(this::report, REPORT_DELAY);
    }
  }

  private Effect<Wire, SagaState> report(SagaState state) {
    spec.host().orElseThrow().versions(spec.shard(), versions(state));
    if (state.table().versions().countedUpTo().isEmpty()) {
      isScheduled = false;
      return effects.none();
    }
    String after = state.table().versions().countedUpTo().orElseThrow();
    return store.list(state, after, SAGAS_PER_READ, this::report, this::count);
  }

  private Effect<Wire, SagaState> count(SagaState state, List<Item> found) {
    var next =
        found.stream().sorted(Comparator.comparing(Item::key)).limit(SAGAS_PER_READ).toList();
    state.table().versions().count(waiting.decode(state, next));
    timer.accept(this::report, Duration.ofMillis(10));
    return effects.none();
  }
}
