package dev.troupe.clusterjournal.operations;

import dev.troupe.clusterjournal.admin.Plans;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.protocol.Admin.Amend;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Incarnation;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/**
 * Deletes an extension's group. The log of group 0 records that the name has a new {@link
 * Incarnation}. Each node stores that when it learns of it, however late, and then erases its
 * replica of the former one.
 */
@API(status = API.Status.INTERNAL)
public record GroupDeletion(JournalRuntime groups, String name) {

  public CompletionStage<Done> run() {
    return groups.survey().thenApply(this::checked).thenCompose(this::delete);
  }

  /** Returns the incarnation to delete. For a repeated request, that is the last deleted one. */
  private Incarnation checked(Survey survey) {
    if (!MovableGroups.isDeletable(name)) {
      throw new RejectedException(
          "%s is one of Troupe's own groups: name a leader's job or a state machine"
              .formatted(name));
    }
    if (!survey.running(name).isEmpty()) {
      throw new RejectedException(
          "%s still run the group %s: first deploy a release that does not start it"
              .formatted(survey.running(name), name));
    }
    requireQuorumAndAllMembers(survey);
    Layout layout = survey.layout();
    Incarnation current = layout.incarnation(name);
    if (layout.hasExtension(name)) {
      return current;
    }
    if (current.number() == 0) {
      throw new RejectedException(
          "the journal knows no group '%s': check the name. It knows %s"
              .formatted(name, layout.extensionNames()));
    }
    return new Incarnation(name, current.number() - 1);
  }

  private void requireQuorumAndAllMembers(Survey survey) {
    var leader =
        survey
            .groups()
            .getFirst()
            .leader()
            .orElseThrow(() -> new UnavailableException(Plans.leaderless(survey).orElseThrow()));
    if (leader.members().featureLevel() < FeatureLevel.LEVEL_3) {
      throw new RejectedException(
          "deleting a group needs feature level 3: upgrade all voters, and check troupe.replicated-log.max-feature-level");
    }
    var silent =
        groups.placement().clusterMembers().stream()
            .filter(it -> !survey.nodes().containsKey(it))
            .toList();
    if (!silent.isEmpty()) {
      throw new UnavailableException(
          "%s did not reply, and may run the group %s: retry when they reply, or when the cluster has removed them"
              .formatted(silent, name));
    }
  }

  private CompletionStage<Done> delete(Incarnation group) {
    Supplier<CompletionStage<Boolean>> isErased =
        () -> groups.survey().thenApply(it -> isErased(group, it));
    var late = new IllegalStateException("Not every reachable voter has erased it yet");
    return groups
        .change(0, new Amend(Layout.deleting(group)))
        .thenCompose(recorded -> groups.resizer().await(groups.timeout(), isErased, () -> late))
        .exceptionally(
            failure -> {
              throw new OutcomeUnknownException(
                  "the deletion of the group %s may be incomplete: repeat it. %s"
                      .formatted(name, Failures.message(failure)));
            });
  }

  /** Once a majority has erased it, the voters that are down cannot form a quorum of it. */
  private static boolean isErased(Incarnation group, Survey survey) {
    List<String> voters = survey.groups().getFirst().voterNames();
    List<NodeInfo> replies =
        survey.nodes().values().stream().filter(it -> voters.contains(it.node())).toList();
    return replies.size() > voters.size() / 2
        && replies.stream().allMatch(it -> it.erased().contains(group.id()));
  }
}
