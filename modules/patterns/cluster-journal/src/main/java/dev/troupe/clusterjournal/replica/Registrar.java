package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.protocol.Admin.Identity;
import dev.troupe.clusterjournal.protocol.Admin.Membership;
import dev.troupe.clusterjournal.protocol.Admin.Register;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * Records a group's voters in the logs of other groups while this node leads it, so that they know
 * the group even if all its members are missing. Group 0 chooses the journal's identity.
 */
@API(status = API.Status.INTERNAL)
public final class Registrar {

  private final GroupRequests groups;
  private final ClusterJournalSettings settings;
  private final int group;
  private final long proposedId;
  private final Consumer<String> onForeignJournal;
  private List<String> voters = List.of();
  private CompletableFuture<?> registration = CompletableFuture.completedFuture(null);

  /**
   * @param proposedId becomes the journal's identity if it has none
   * @param onForeignJournal receives the error if the group belongs to another journal; any thread
   */
  public Registrar(
      GroupRequests groups,
      ClusterJournalSettings settings,
      int group,
      long proposedId,
      Consumer<String> onForeignJournal) {
    this.groups = groups;
    this.settings = settings;
    this.group = group;
    this.proposedId = proposedId;
    this.onForeignJournal = onForeignJournal;
  }

  /** Returns the identity that a group has after this registration. */
  public static CompletionStage<Long> register(
      GroupRequests groups, int group, long journal, List<Membership> memberships) {
    return groups
        .change(group, new Register(journal, memberships))
        .thenApply(reply -> ((Identity) reply).journal());
  }

  public static List<String> voters(Status status) {
    return status.members().voters().stream().map(NodeId::name).toList();
  }

  /** Registers the voters if they have changed, or the last attempt has failed. */
  public void observed(Status status) {
    if (status.role() != Role.LEADER || status.members().featureLevel() < FeatureLevel.LEVEL_2) {
      voters = List.of();
    } else if (registration.isCompletedExceptionally()
        || registration.isDone() && !voters.equals(voters(status))) {
      voters = voters(status);
      var own = List.of(new Membership(group, status.commit(), voters));
      registration =
          register(groups, 0, proposedId, List.of())
              .thenCompose(journal -> registerEverywhere(journal, own))
              .toCompletableFuture();
    }
  }

  /** As many groups as there are nodes suffice: they started on all of them. */
  private CompletionStage<?> registerEverywhere(long journal, List<Membership> own) {
    int count = Math.min(Math.max(settings.groups(), group), settings.nodes().size());
    return register(groups, group, journal, own)
        .thenCompose(
            found -> {
              check(found, journal, ClusterJournalSettings.group(0) + " belongs to journal ");
              check(found, settings.journalId(), "troupe.cluster-journal.journal-id = ");
              var others = IntStream.range(0, count).filter(it -> it != group).boxed().toList();
              return Stages.all(others, other -> register(groups, other, found, own));
            });
  }

  private void check(long found, long expected, String source) {
    if (expected != 0 && found != expected) {
      onForeignJournal.accept(
          "%s belongs to journal %d, but %s%d. Give each node the folders of one journal, or correct journal-id"
              .formatted(ClusterJournalSettings.group(group), found, source, expected));
    }
  }
}
