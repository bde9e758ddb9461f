package dev.troupe.clusterjournal.admin;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.protocol.Admin.Amend;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Plan;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.MembersChanged;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Moves replicas. A {@link Plan} is recorded in the log of group 0, and whichever node leads that
 * group carries it out, so no crash interrupts it. Each step follows from the plan and a group's
 * current members, and is conditional on those members. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Resizer {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Pekko's scheduler rejects delays of more than 248 days. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(100);

  private static final int ROUNDS_PER_LOG_LINE = 30;

  private final ActorSystem<?> system;
  private final GroupRequests groups;
  private final Surveyor surveyor;
  private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
  private long rounds;

  public Resizer(ActorSystem<?> system, GroupRequests groups, Surveyor surveyor) {
    this.system = system;
    this.groups = groups;
    this.surveyor = surveyor;
  }

  /**
   * Records a plan, and waits until it has been carried out. Below feature level 2 it cannot be
   * recorded, so this node carries it out until the timeout.
   *
   * @param nodes the names in the request, which are asked even if no setting lists them
   */
  public CompletionStage<Done> run(
      List<String> nodes, Function<Plans, Plan> request, Duration timeout) {
    return surveyor
        .survey(nodes)
        .thenCompose(this::plans)
        .thenCompose(
            plans -> {
              Plan plan = request.apply(plans);
              return plans.canRecord()
                  ? record(plan).thenCompose(any -> await(plan, timeout, () -> isDone(plan), true))
                  : await(plan, timeout, () -> carryOut(plan, nodes), false);
            });
  }

  /**
   * Records that the lost nodes get their replicas back once they run with empty folders. It does
   * not fail: without this plan, the status asks for a resizing.
   *
   * @param before taken before the new cluster was forced
   */
  public CompletionStage<?> restoreRedundancy(Survey before, List<String> lostNodes) {
    return recorded()
        .thenCompose(last -> record(new Plans(before, last).returning(lostNodes)))
        .thenAccept(plan -> surveyor.learn(Layout.of(plan)))
        .exceptionally(failure -> null);
  }

  private CompletionStage<Plans> plans(Survey survey) {
    Optional<String> obstacle = Plans.leaderless(survey);
    if (obstacle.isPresent()) {
      throw new UnavailableException(obstacle.get());
    }
    return recorded()
        .handle(
            (last, failure) -> {
              if (failure != null) {
                throw new UnavailableException(Failures.cause(failure).getMessage());
              }
              return new Plans(survey, last);
            });
  }

  private CompletionStage<Optional<Plan>> recorded() {
    return groups
        .read(0, GroupRequests.LINEARIZABLE, new ReadCatalog())
        .thenApply(catalog -> ((Catalog) catalog).layout().plan());
  }

  private CompletionStage<Plan> record(Plan plan) {
    return groups
        .change(0, new Amend(Layout.of(plan)))
        .handle(
            (layout, failure) -> {
              if (failure != null) {
                throw new OutcomeUnknownException(
                    "the request to %s may have been recorded: see the journal's status, or repeat it. %s"
                        .formatted(plan.description(), Failures.cause(failure).getMessage()));
              }
              Plan newest = ((Layout) layout).plan().orElseThrow();
              if (!newest.groups().equals(plan.groups())) {
                throw new RejectedException(
                    "a concurrent request to %s came first: see the journal's status"
                        .formatted(newest.description()));
              }
              return newest;
            });
  }

  private CompletionStage<Boolean> isDone(Plan plan) {
    return recorded()
        .exceptionally(failure -> Optional.empty())
        .thenApply(
            newest -> {
              if (newest.isPresent() && !newest.get().groups().equals(plan.groups())) {
                throw new OutcomeUnknownException(
                    "the request to %s was superseded by one to %s: see the journal's status"
                        .formatted(plan.description(), newest.get().description()));
              }
              newest.map(Layout::of).ifPresent(surveyor::learn);
              return newest.filter(Plan::done).isPresent();
            });
  }

  private CompletionStage<Boolean> carryOut(Plan plan, List<String> nodes) {
    return surveyor.survey(nodes).thenCompose(it -> step(plan, it)).thenApply(List::isEmpty);
  }

  private CompletionStage<Done> await(
      Plan plan, Duration timeout, Supplier<CompletionStage<Boolean>> isDone, boolean continues) {
    String advice = continues ? "It continues: see the journal's status" : "Repeat it to continue";
    String late =
        "the request to %s has not completed within %s. %s"
            .formatted(plan.description(), timeout, advice);
    return await(timeout, isDone, () -> new OutcomeUnknownException(late));
  }

  /** Checks a condition once a second, and fails unless it holds within the timeout. */
  public CompletionStage<Done> await(
      Duration timeout, Supplier<CompletionStage<Boolean>> holds, Supplier<RuntimeException> late) {
    return Source.single(Done.getInstance())
        .concat(Source.tick(POLL_INTERVAL, POLL_INTERVAL, Done.getInstance()))
        .mapAsync(1, tick -> holds.get())
        .filter(it -> it)
        .takeWithin(
            Duration.ofMillis(Math.clamp(timeout.toSeconds(), 1, MAX_TIMEOUT.toSeconds()) * 1000))
        .runWith(Sink.headOption(), system)
        .thenApply(held -> held.map(it -> Done.getInstance()).orElseThrow(late));
  }

  /** Called about once a second with the status and the applied layout of a local member. */
  public synchronized void observed(int group, Status status, Layout applied) {
    boolean isPending = applied.plan().filter(it -> !it.done()).isPresent();
    if (group == 0 && status.role() == Role.LEADER && isPending && round.isDone()) {
      surveyor.learn(applied);
      boolean logs = rounds++ % ROUNDS_PER_LOG_LINE == 0;
      // The plan is read last, so that a deposed leader does not follow a superseded one.
      round =
          surveyor
              .survey(List.of())
              .thenCompose(
                  survey ->
                      recorded().thenCompose(plan -> advance(plan.orElseThrow(), survey, logs)))
              .toCompletableFuture();
    }
  }

  private CompletionStage<Object> advance(Plan plan, Survey survey, boolean logs) {
    return step(plan, survey)
        .thenCompose(
            remaining -> {
              // Only the nodes' reports reveal the groups of the extensions.
              if (remaining.isEmpty() && !survey.nodes().isEmpty()) {
                system.log().info("Completed the request to {}", plan.description());
                return groups.change(0, new Amend(Layout.of(plan.completed())));
              }
              if (logs) {
                system
                    .log()
                    .info("The request to {} is in progress: {}", plan.description(), remaining);
              }
              return completedStage(remaining);
            });
  }

  /** Takes one step in each group, and returns what the incomplete ones are waiting for. */
  private CompletionStage<List<String>> step(Plan plan, Survey survey) {
    var suspect =
        survey.targets(plan).stream().flatMap(survey::mayHaveLostDisks).distinct().toList();
    if (!suspect.isEmpty()) {
      return completedStage(List.of(suspect + " must start with empty folders"));
    }
    return Stages.all(
            survey.targets(plan),
            target ->
                step(target.group(), target.voters())
                    .exceptionally(failure -> Optional.of(Failures.cause(failure).getMessage()))
                    .thenApply(it -> it.map(reason -> target.group().name() + ": " + reason)))
        .thenApply(all -> all.stream().flatMap(Optional::stream).toList());
  }

  /** Adds the new nodes as learners, and once they have caught up, swaps the voters at once. */
  private CompletionStage<Optional<String>> step(GroupSurvey group, List<String> target) {
    Optional<Status> leader = group.leader();
    if (leader.isEmpty()) {
      return completedStage(Optional.of("it has no leader"));
    }
    Members now = leader.get().members();
    var wanted = target.stream().map(NodeId::new).toList();
    var joining = wanted.stream().filter(it -> !now.voters().contains(it)).toList();
    boolean isLast = now.learners().equals(joining);
    var voters = isLast ? wanted : now.voters();
    var learners = isLast ? List.<NodeId>of() : joining;
    return surveyor
        .ask(
            group,
            leader.get().node(),
            replyTo -> new ChangeMembers(0, voters, learners, Optional.of(now), replyTo))
        .thenApply(
            reply ->
                switch (reply) {
                  case MembersChanged changed when isLast -> Optional.empty();
                  case MembersChanged changed -> Optional.of(joining + " are catching up");
                  case Refused refused -> Optional.of(refused.reason());
                  default -> Optional.of("its leader has changed");
                });
  }
}
