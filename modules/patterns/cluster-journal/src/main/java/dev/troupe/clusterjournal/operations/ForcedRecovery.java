package dev.troupe.clusterjournal.operations;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.JournalAdmin.RecoveredGroup;
import dev.troupe.clusterjournal.JournalAdmin.Recovery;
import dev.troupe.clusterjournal.admin.ForcedGroup;
import dev.troupe.clusterjournal.admin.GroupSurvey;
import dev.troupe.clusterjournal.admin.Plans;
import dev.troupe.clusterjournal.admin.SplitHistory;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.backup.RestoredTokens;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.Forced;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.protocol.Split.Step;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ForceNewCluster;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.FoundAnew;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.core.Bytes;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Forces a new cluster. One request per group makes it continue with its surviving voters and apply
 * {@link Forced}, so a group is forced completely or not at all. After an interruption, a second
 * run forces the remaining groups.
 *
 * <p>The groups are forced from the highest number down. A group gives slices only to higher ones,
 * so its request can include the end of the splits that its survivors have missed. The groups of
 * the extensions are checked before the journal is forced, and forced after it.
 */
@API(status = API.Status.INTERNAL)
public record ForcedRecovery(ActorSystem<?> system, JournalRuntime groups) {

  public CompletionStage<Recovery> run(List<String> lostNodes, boolean dryRun) {
    return groups.surveyor().survey(lostNodes).thenCompose(it -> run(it, lostNodes, dryRun));
  }

  private CompletionStage<Recovery> run(Survey survey, List<String> lostNodes, boolean dryRun) {
    requireStartedGroups(survey, lostNodes);
    var extensions = extensionsWithoutQuorum(survey, lostNodes);
    boolean forcesJournal = extensions.isEmpty() || Plans.leaderless(survey).isPresent();
    List<ForcedGroup> own = forcesJournal ? ForcedGroup.all(survey, lostNodes) : List.of();
    var results =
        Stream.concat(own.stream(), extensions.stream()).map(it -> result(survey, it)).toList();
    if (dryRun) {
      return completedStage(new Recovery(false, results));
    }
    return (forcesJournal ? forceJournal(survey, own, lostNodes) : completedStage(null))
        .thenCompose(any -> Stages.inTurn(extensions, this::forceExtension))
        .thenCompose(any -> groups.resizer().restoreRedundancy(survey, lostNodes))
        .thenApply(any -> new Recovery(true, results));
  }

  private CompletionStage<Void> forceJournal(
      Survey survey, List<ForcedGroup> forced, List<String> lostNodes) {
    var results = forced.stream().map(it -> result(survey, it)).toList();
    system.log().warn("Forcing a new cluster without {}: {}", lostNodes, results);
    var numbers = survey.existingGroups().stream().map(GroupSurvey::number).toList();
    return all(forced, numbers)
        .thenCompose(any -> splits(numbers))
        .thenAccept(ForcedRecovery::requireAllSlices);
  }

  /** Reports a rejection as such only if it is the outcome for every group. */
  private CompletionStage<Void> all(List<ForcedGroup> forced, List<Integer> numbers) {
    var failed = new ArrayList<Failure>();
    var done =
        Stages.inTurn(
            forced.reversed(),
            it -> forceAfterItsSplits(it, numbers).thenAccept(no -> no.ifPresent(failed::add)));
    return done.thenRun(
        () -> {
          String reasons = failed.stream().map(Failure::reason).collect(Collectors.joining("; "));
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

  private CompletionStage<Optional<Failure>> forceAfterItsSplits(
      ForcedGroup it, List<Integer> numbers) {
    int number = it.group().number();
    return splits(numbers.stream().filter(other -> other > number).toList())
        .handle((splits, failure) -> splits)
        .thenCompose(
            splits -> {
              if (splits == null) {
                return rejected(it, "a group with a higher number has no quorum");
              }
              return splits.inProgressFrom(number).isPresent()
                  ? rejected(
                      it,
                      "its split is incomplete, and may have copied writes that are now lost: restore a backup with restore-to")
                  : force(it, splits.completedBy(number));
            });
  }

  /** Reads givers before takers, or a split that completes meanwhile would appear to be lost. */
  private CompletionStage<SplitHistory> splits(List<Integer> numbers) {
    var standings = new TreeMap<Integer, Standing>();
    return Stages.inTurn(
            numbers, group -> groups.standing(group).thenAccept(it -> standings.put(group, it)))
        .thenApply(any -> new SplitHistory(standings));
  }

  private static void requireAllSlices(SplitHistory splits) {
    if (splits.lost().orElse(null) instanceof Share(int group, Slices slices)) {
      throw new IllegalStateException(
          "the groups were forced, but the survivors of %s missed the end of its split, so slices %d to %d are lost: stop all nodes, and restore a backup with restore-to"
              .formatted(ClusterJournalSettings.group(group), slices.from(), slices.to()));
    }
  }

  private static CompletionStage<Optional<Failure>> rejected(ForcedGroup it, String reason) {
    return completedStage(
        Optional.of(new Failure(true, it.group().name() + " was not forced: " + reason)));
  }

  private CompletionStage<Optional<Failure>> force(ForcedGroup it, List<Step> missed) {
    var changes =
        new Changes(
            Stream.concat(Stream.of(new Forced(it.lostDisks(), tokenFloor(it))), missed.stream())
                .map(Journal.CODEC::bytes)
                .toList());
    var command = new Bytes(Journal.CODEC.bytes(changes));
    return groups
        .surveyor()
        .ask(
            it.group(),
            it.source().node(),
            replyTo -> new ForceNewCluster(0, it.lost(), command, FeatureLevel.LEVEL_2, 0, replyTo))
        .handle((reply, timeout) -> reply)
        .thenCompose(
            reply ->
                reply instanceof Refused no && no.lasting()
                    ? rejected(it, no.reason())
                    : confirm(it));
  }

  /**
   * A restored journal's tokens follow the clock. Skipping more than that would put them above the
   * first token of the next restore.
   */
  private long tokenFloor(ForcedGroup it) {
    boolean wasRestored = groups.placement().layout().restored().orElse(0L) > 0;
    return wasRestored && it.source().members().featureLevel() >= FeatureLevel.LEVEL_4
        ? RestoredTokens.at(groups.node().wall().now())
        : 0;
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

  /** A survivor's member that has not started yet would be left without a quorum. */
  private static void requireStartedGroups(Survey survey, List<String> lostNodes) {
    var voters = survey.groups().getFirst().voterNames();
    for (NodeInfo node : survey.nodes().values()) {
      boolean mayStartMore =
          node.starting() && voters.contains(node.node()) && !lostNodes.contains(node.node());
      for (String group : survey.layout().groupsToKeep()) {
        if (mayStartMore && !node.members().contains(group)) {
          throw new RejectedException(
              "%s has just started, and does not run the group %s yet: repeat this in 30 s"
                  .formatted(node.node(), group));
        }
      }
    }
  }

  /** A node with an empty disk may start a group only once the journal has a quorum. */
  private static boolean onlyLostNodesLack(
      Survey survey, GroupSurvey group, List<String> lostNodes) {
    return survey.runningWithout(group).stream().allMatch(it -> lostNodes.contains(it.node()));
  }

  /** A group without any surviving replica must not prevent the recovery of the others. */
  private static List<ForcedGroup> extensionsWithoutQuorum(Survey survey, List<String> lostNodes) {
    var leaderless =
        survey.extensions().stream()
            .filter(it -> !survey.isPartlyDeployed(it) || onlyLostNodesLack(survey, it, lostNodes))
            .filter(it -> it.leader().isEmpty())
            .filter(it -> it.replies().keySet().stream().anyMatch(it::hasLog))
            .toList();
    var only = new Survey(survey.layout(), survey.nodes(), leaderless, survey.allGroups().toList());
    return leaderless.isEmpty()
        ? List.of()
        : ForcedGroup.all(only, lostNodes.stream().filter(only.members()::contains).toList());
  }

  /** The survivors' election can take longer than the request waits, so a survey decides. */
  private CompletionStage<Done> forceExtension(ForcedGroup it) {
    String name = it.group().name();
    system.log().warn("Forcing a new cluster of {} without {}", name, it.lost());
    long floor = tokenFloor(it);
    return groups
        .surveyor()
        .ask(
            it.group(),
            it.source().node(),
            replyTo ->
                floor == 0
                    ? new FoundAnew(0, it.lost(), replyTo)
                    : new ForceNewCluster(0, it.lost(), Bytes.NONE, 0, floor, replyTo))
        .handle((reply, timeout) -> reply instanceof Refused no ? no.reason() : "no leader yet")
        .thenApply(
            reason ->
                new OutcomeUnknownException(
                    "%s is not known to be forced (%s). See the journal's status, and repeat this if a group has no quorum"
                        .formatted(name, reason)))
        .thenCompose(
            late -> groups.resizer().await(groups.timeout(), () -> isForced(it), () -> late));
  }

  private CompletionStage<Boolean> isForced(ForcedGroup forced) {
    return groups
        .survey()
        .thenApply(
            survey ->
                survey.extensions().stream()
                    .filter(it -> it.name().equals(forced.group().name()))
                    .flatMap(it -> it.leader().stream())
                    .anyMatch(leader -> leader.members().voters().equals(forced.survivors())));
  }
}
