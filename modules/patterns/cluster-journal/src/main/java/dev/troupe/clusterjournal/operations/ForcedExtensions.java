package dev.troupe.clusterjournal.operations;

import dev.troupe.clusterjournal.JournalAdmin.RecoveredGroup;
import dev.troupe.clusterjournal.JournalAdmin.Recovery;
import dev.troupe.clusterjournal.admin.ForcedGroup;
import dev.troupe.clusterjournal.admin.Plans;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.FoundAnew;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Adds the groups of the extensions to a {@link ForcedRecovery}. They are checked before the
 * journal is forced, and forced after it.
 */
@API(status = API.Status.INTERNAL)
public record ForcedExtensions(ActorSystem<?> system, JournalRuntime groups) {

  public CompletionStage<Recovery> run(List<String> lostNodes, boolean dryRun) {
    var journal = new ForcedRecovery(system, groups);

    return groups
        .surveyor()
        .survey(lostNodes)
        .thenCompose(
            survey -> {
              var forced = withoutQuorum(survey, lostNodes);
              CompletionStage<Recovery> result =
                  forced.isEmpty() || Plans.leaderless(survey).isPresent()
                      ? journal.run(survey, lostNodes, dryRun)
                      : CompletableFuture.completedStage(new Recovery(!dryRun, List.of()));
              for (ForcedGroup group : forced) {
                result = result.thenCompose(it -> dryRun ? with(it, group) : force(it, group));
              }
              return dryRun
                  ? result
                  : result.thenCompose(
                      it ->
                          groups
                              .resizer()
                              .restoreRedundancy(survey, lostNodes)
                              .thenApply(any -> it));
            });
  }

  /** A group without any surviving replica must not prevent the recovery of the others. */
  private static List<ForcedGroup> withoutQuorum(Survey survey, List<String> lostNodes) {
    var leaderless =
        survey.fullyDeployed().extensions().stream()
            .filter(it -> it.leader().isEmpty())
            .filter(it -> it.replies().keySet().stream().anyMatch(it::hasLog))
            .toList();
    var only = new Survey(survey.layout(), survey.nodes(), leaderless, survey.allGroups().toList());
    return leaderless.isEmpty()
        ? List.of()
        : ForcedGroup.all(only, lostNodes.stream().filter(only.members()::contains).toList());
  }

  /** The survivors' election can take longer than the request waits, so a survey decides. */
  private CompletionStage<Recovery> force(Recovery before, ForcedGroup it) {
    String name = it.group().name();
    system.log().warn("Forcing a new cluster of {} without {}", name, it.lost());
    return groups
        .surveyor()
        .ask(it.group(), it.source().node(), replyTo -> new FoundAnew(0, it.lost(), replyTo))
        .handle((reply, timeout) -> reply instanceof Refused no ? no.reason() : "no leader yet")
        .thenCompose(
            reason ->
                groups
                    .resizer()
                    .poll(groups.timeout(), () -> isForced(it))
                    .thenCompose(
                        isForced -> {
                          if (!isForced) {
                            throw new OutcomeUnknownException(
                                "%s is not known to be forced (%s). See the journal's status, and repeat this if a group has no quorum"
                                    .formatted(name, reason));
                          }
                          return with(before, it);
                        }));
  }

  private CompletionStage<Boolean> isForced(ForcedGroup forced) {
    return groups
        .surveyor()
        .survey(List.of())
        .thenApply(
            survey ->
                survey.extensions().stream()
                    .filter(it -> it.name().equals(forced.group().name()))
                    .flatMap(it -> it.leader().stream())
                    .anyMatch(leader -> leader.members().voters().equals(forced.survivors())));
  }

  private static CompletionStage<Recovery> with(Recovery before, ForcedGroup it) {
    var group =
        new RecoveredGroup(
            it.group().name(),
            it.source().node().name(),
            it.source().last(),
            it.survivors().stream().map(NodeId::name).toList(),
            "Changes that %s acknowledged after log index %d are lost. Below feature level 3, this group's fencing tokens may be issued again, so stop their holders and reset the tokens that other systems have stored."
                .formatted(it.lost(), it.source().last()));
    var all = Stream.concat(before.groups().stream(), Stream.of(group)).toList();
    return CompletableFuture.completedStage(new Recovery(before.applied(), all));
  }
}
