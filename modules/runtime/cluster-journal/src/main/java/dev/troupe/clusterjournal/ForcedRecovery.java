package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.JournalAdmin.RecoveredGroup;
import dev.troupe.clusterjournal.JournalAdmin.Recovery;
import dev.troupe.clusterjournal.admin.ForcedGroup;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.protocol.Admin.Amend;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.replica.NodeAgent;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.FoundAnew;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/**
 * Forces a new cluster, in three steps.
 *
 * <ol>
 *   <li>Every reachable node revokes the claims of its actors. An actor may remember events that
 *       are about to be lost, and its next event would leave a gap.
 *   <li>Each group without a quorum continues with its surviving voters.
 *   <li>Each such group records the lost disks, which fences them.
 * </ol>
 */
record ForcedRecovery(ActorSystem<?> system, JournalGroups groups) {

  private static final int ATTEMPTS = 3;

  CompletionStage<Recovery> run(List<String> lostNodes, boolean dryRun) {
    return groups
        .surveyor()
        .survey(lostNodes)
        .thenCompose(
            survey -> {
              var forced = ForcedGroup.all(survey, lostNodes);
              return dryRun
                  ? CompletableFuture.completedStage(result(survey, forced, false))
                  : all(survey.nodes().keySet().stream().map(this::revokeClaims))
                      .thenCompose(any -> groups.surveyor().survey(lostNodes))
                      .thenCompose(again -> force(again, lostNodes));
            });
  }

  /** The node replies once the requests of its actors have timed out. */
  private CompletionStage<?> revokeClaims(String node) {
    return Asks.get(system)
        .<NodeAgent.Message, NodeAgent.Progress>ask(
            groups.placement().agent(node).orElseThrow(),
            NodeAgent.RevokeClaims::new,
            groups.timeout().multipliedBy(4))
        .exceptionally(
            failure -> {
              throw new UnavailableException(
                  "nothing was forced, because %s did not stop its actors' writes: stop that node, or try again"
                      .formatted(node));
            });
  }

  /** Checks the guards again, because a quorum may have returned meanwhile. */
  private CompletionStage<Recovery> force(Survey survey, List<String> lostNodes) {
    var forced = ForcedGroup.all(survey, lostNodes);
    var result = result(survey, forced, true);
    system.log().warn("Forcing a new cluster without {}: {}", lostNodes, result.groups());
    return all(forced.stream().map(this::force)).thenApply(any -> result);
  }

  private CompletionStage<?> force(ForcedGroup it) {
    int group = it.group().number();
    var fence = new Amend(Layout.of(it.lostDisks()));
    return groups
        .surveyor()
        .ask(it.group(), it.source().node(), replyTo -> new FoundAnew(0, it.lost(), replyTo))
        // Without a reply, the fence shows the outcome: only a forced group can commit it.
        .handle((reply, timeout) -> reply)
        .thenCompose(
            reply -> {
              if (reply instanceof Refused refused) {
                throw new IllegalStateException(refused.reason());
              }
              return it.source().members().featureLevel() < FeatureLevel.LEVEL_2
                  ? CompletableFuture.completedStage(reply)
                  : Patterns.<Object>retry(
                      () -> groups.change(group, fence), ATTEMPTS, Duration.ofSeconds(1), system);
            })
        .exceptionally(
            failure -> {
              throw new OutcomeUnknownException(
                  "%s may not have been forced, and the disks of %s may not be fenced, so never start them again. See the journal's status, and repeat this if a group has no quorum. Cause: %s"
                      .formatted(
                          it.group().name(), it.lost(), Failures.cause(failure).getMessage()));
            });
  }

  private static CompletionStage<Void> all(Stream<CompletionStage<?>> stages) {
    return CompletableFuture.allOf(
        stages.map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new));
  }

  private static Recovery result(Survey survey, List<ForcedGroup> forced, boolean applied) {
    return new Recovery(applied, forced.stream().map(it -> result(survey, it)).toList());
  }

  private static RecoveredGroup result(Survey survey, ForcedGroup it) {
    return new RecoveredGroup(
        it.group().name(),
        it.source().node().name(),
        it.source().last(),
        it.survivors().stream().map(NodeId::name).toList(),
        it.mayBeLost(survey));
  }
}
