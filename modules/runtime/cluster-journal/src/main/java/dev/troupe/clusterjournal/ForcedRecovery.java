package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.JournalAdmin.RecoveredGroup;
import dev.troupe.clusterjournal.JournalAdmin.Recovery;
import dev.troupe.clusterjournal.admin.ForcedGroup;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.Forced;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ForceNewCluster;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.core.Bytes;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Forces a new cluster. One request per group makes it continue with its surviving voters and apply
 * {@link Forced}, so a group is forced completely or not at all. After an interruption, a second
 * run forces the remaining groups.
 */
record ForcedRecovery(ActorSystem<?> system, JournalGroups groups) {

  CompletionStage<Recovery> run(List<String> lostNodes, boolean dryRun) {
    return groups
        .surveyor()
        .survey(lostNodes)
        .thenCompose(
            survey -> {
              var forced = ForcedGroup.all(survey, lostNodes);
              var result =
                  new Recovery(!dryRun, forced.stream().map(it -> result(survey, it)).toList());
              if (dryRun) {
                return CompletableFuture.completedStage(result);
              }
              system.log().warn("Forcing a new cluster without {}: {}", lostNodes, result.groups());
              return all(forced).thenApply(any -> result);
            });
  }

  /** Reports a rejection as such only if it is the outcome for every group. */
  private CompletionStage<Void> all(List<ForcedGroup> forced) {
    var failures = forced.stream().map(it -> force(it).toCompletableFuture()).toList();
    return CompletableFuture.allOf(failures.toArray(CompletableFuture<?>[]::new))
        .thenRun(
            () -> {
              var failed = failures.stream().flatMap(it -> it.join().stream()).toList();
              String reasons =
                  failed.stream().map(Failure::reason).collect(Collectors.joining("; "));
              if (failed.stream().filter(Failure::wasRejected).count() == forced.size()) {
                throw new RejectedException(reasons);
              }
              if (!failed.isEmpty()) {
                throw new OutcomeUnknownException(
                    "not every group is known to be forced. See the journal's status, and repeat this if a group has no quorum. "
                        + reasons);
              }
            });
  }

  private record Failure(boolean wasRejected, String reason) {}

  private CompletionStage<Optional<Failure>> force(ForcedGroup it) {
    String name = it.group().name();
    var changes = new Changes(List.of(Journal.CODEC.bytes(new Forced(it.lostDisks()))));
    var command = new Bytes(Journal.CODEC.bytes(changes));
    return groups
        .surveyor()
        .ask(
            it.group(),
            it.source().node(),
            replyTo -> new ForceNewCluster(0, it.lost(), command, FeatureLevel.LEVEL_2, replyTo))
        .handle((reply, timeout) -> reply)
        .thenCompose(
            reply ->
                reply instanceof Refused no && no.lasting()
                    ? CompletableFuture.completedStage(
                        Optional.of(new Failure(true, name + " was not forced: " + no.reason())))
                    : confirm(it));
  }

  /** The survivors' election can take longer than the request waits, so the log decides. */
  private CompletionStage<Optional<Failure>> confirm(ForcedGroup it) {
    return groups
        .read(it.group().number(), new ReadCatalog())
        .handle(
            (reply, failure) -> {
              if (reply instanceof Catalog now
                  && it.lostDisks().stream().allMatch(now.layout()::isLost)) {
                return Optional.empty();
              }
              String cause =
                  failure == null ? "its former quorum has returned" : Failures.message(failure);
              return Optional.of(new Failure(false, it.group().name() + ": " + cause));
            });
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
