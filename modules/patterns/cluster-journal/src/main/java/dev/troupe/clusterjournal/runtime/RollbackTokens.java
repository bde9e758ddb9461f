package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.admin.GroupSurvey;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.backup.Cut;
import dev.troupe.clusterjournal.backup.RestoredTokens;
import dev.troupe.clusterjournal.protocol.Admin.LiftTokens;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.raft.LogAccess.Floors;
import dev.troupe.core.calendar.ClusterCalendar;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/**
 * Lifts all fencing tokens and job ids above those that a rollback of the volumes has forgotten.
 * Two rollbacks to one snapshot share no log, so the new tokens follow the clock.
 */
final class RollbackTokens {

  /** Each group of an extension needs an election. */
  private static final int RETRIES = 20;

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final long MAX_LOST_TOKENS = 1L << 32;

  /** Allows for 15 forced new clusters, each of which puts the terms ahead of the clock. */
  private static final long MAX_LOST_TERMS = 1L << 24;

  private final JournalRuntime groups;
  private final Floors floors;
  private final Set<String> lifted = new ConcurrentSkipListSet<>();

  private RollbackTokens(JournalRuntime groups, Instant now, int rollbacks) {
    this.groups = groups;
    long restored = groups.placement().layout().restored().orElse(0L);
    // The tokens of a restored journal can be ahead of the clock.
    long token = Math.max(RestoredTokens.at(now), restored + rollbacks * MAX_LOST_TOKENS);
    this.floors = new Floors(token, restored, now.getEpochSecond() + rollbacks * MAX_LOST_TERMS);
  }

  /**
   * It is harmless to repeat this, also on several nodes at once.
   *
   * @param rollbacks how many the journal has had
   */
  static CompletionStage<Void> lift(ActorSystem<?> system, JournalRuntime groups, int rollbacks) {
    Instant now = ClusterCalendar.correctedWallTime(system, groups.node());
    var run = new RollbackTokens(groups, now, rollbacks);
    return Patterns.retry(() -> groups.survey().thenCompose(run::liftRest), RETRIES, PAUSE, system);
  }

  private CompletionStage<Void> liftRest(Survey survey) {
    List<GroupSurvey> rest =
        Cut.groupsOf(survey).stream().filter(it -> !lifted.contains(it.name())).toList();
    return Stages.all(rest, it -> liftIn(it).thenApply(done -> lifted.add(it.name())))
        .thenRun(() -> {});
  }

  private CompletionStage<?> liftIn(GroupSurvey group) {
    if (group.leader().orElseThrow().members().featureLevel() < FeatureLevel.LEVEL_4) {
      return completedStage(group);
    }
    return group.isExtension()
        ? groups.exports().liftTokens(group, floors)
        : groups.change(group.number(), new LiftTokens(floors.token()));
  }
}
