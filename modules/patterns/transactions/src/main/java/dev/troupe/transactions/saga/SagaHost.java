package dev.troupe.transactions.saga;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.runner.Pause;
import dev.troupe.transactions.placement.Partitions;
import dev.troupe.transactions.placement.Placement;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The context of an orchestrator that the {@code Transactions} extension runs. Such an orchestrator
 * moves between nodes and builds, so a saga that cannot continue on this one waits for another.
 */
@API(status = API.Status.INTERNAL)
public interface SagaHost extends NodeContext {

  /** Returns whether the id stands for a key, and so is the only request of its client. */
  boolean isKey(RequestKey id);

  /** Returns {@code troupe.saga.finished-ttl}. */
  Duration finishedTtl();

  /** Returns the TTL of finished sagas while many of them are in the heap. */
  Duration crowdedTtl();

  /** Returns {@code troupe.saga.max-failing}. */
  int maxFailing();

  /** Returns {@code troupe.saga.max-resident-sagas}. */
  int maxResident();

  /** Returns the context of a shard that takes the place of this many. */
  SagaHost withLimitsOf(int shards);

  /** Returns whether the shards send no request and start no wait, as in a restored copy. */
  default boolean isPaused() {
    // In a stopped application the shards stay open, and only their calls wait.
    var pause = Pause.of(placement().system());
    return pause.isOn(Pause.Reason.COPY) || pause.isOn(Pause.Reason.STARTUP);
  }

  default boolean allowsLargeValues() {
    return partitions().hasLevel5();
  }

  Partitions partitions();

  StepCalls calls();

  Placement placement();

  FailureReporter failures();

  /** Returns whether the version that this build starts is known to contradict its record. */
  boolean isRefused();

  /** Returns the versions of the definition that this build can run. */
  List<Integer> runnableVersions();

  /**
   * Sets one shard's part of the gauges of unfinished sagas.
   *
   * @param storedStranded the dead letters that are not in its heap
   */
  void versions(int shard, List<ShardSurvey.Version> counts, long storedStranded);

  /** Sets one shard's part of the gauge of dead letters: those in its heap. */
  void deadLetters(int shard, long count);
}
