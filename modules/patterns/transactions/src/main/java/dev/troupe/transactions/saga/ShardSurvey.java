package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.idempotent.RequestKey;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * The report of one shard, or the sum of several.
 *
 * @param shards the number of shards to ask
 * @param page the sagas in the condition that was asked for
 * @param outlook for a test that skips time. Version 0.5 sends neither this nor the versions
 */
@API(status = API.Status.INTERNAL)
public record ShardSurvey(
    int shards,
    long failing,
    long waiting,
    Saga.Page page,
    List<Version> versions,
    Optional<Outlook> outlook)
    implements Wire {

  /** The survey of a node that has started no definition. */
  public static final ShardSurvey UNKNOWN =
      new ShardSurvey(
          0, 0, 0, new Saga.Page(List.of(), false, new TreeMap<>()), List.of(), Optional.empty());

  /** What a saga that is neither parked nor finished is held up by. */
  public enum Condition {
    /** The last attempt of a step has failed, or a step needs a deploy. */
    FAILING,
    /** It sleeps, or waits for a signal. */
    WAITING
  }

  public record Query(Condition condition, Optional<RequestKey> after, int limit) {
    public static final Query ONLY_COUNTS = new Query(Condition.FAILING, Optional.empty(), 0);
  }

  public record Request(int partition, Query query, ActorRef<ShardSurvey> replyTo)
      implements ShardReports.Request {}

  /**
   * The unfinished sagas of one version.
   *
   * @param stranded those whose node cannot run this version
   * @param isDeployed whether any node can run it
   */
  public record Version(int version, long unfinished, long stranded, boolean isDeployed) {
    /** The version of the sagas that an earlier release has stored, until they are counted. */
    public static final int UNCOUNTED = 0;

    /** Adds up the versions of several shards. */
    public static List<Version> sum(Collection<List<Version>> shards) {
      var all = new TreeMap<Integer, Version>();
      shards.forEach(shard -> shard.forEach(it -> all.merge(it.version(), it, Version::plus)));
      return List.copyOf(all.values());
    }

    private Version plus(Version other) {
      return new Version(
          version,
          unfinished + other.unfinished,
          stranded + other.stranded,
          isDeployed || other.isDeployed);
    }
  }

  public ShardSurvey {
    versions = Objects.requireNonNullElse(versions, List.of());
    outlook = Objects.requireNonNullElse(outlook, Optional.empty());
  }

  /** Adds the survey of another shard or definition. */
  public ShardSurvey plus(ShardSurvey other, int limit) {
    return new ShardSurvey(
        Math.min(shards, other.shards),
        failing + other.failing,
        waiting + other.waiting,
        ListAggregator.merged(List.of(page, other.page), limit),
        Version.sum(List.of(versions, other.versions)),
        outlook.flatMap(it -> other.outlook.map(it::plus)));
  }
}
