package dev.troupe.clusterjournal.operations;

import dev.troupe.clusterjournal.JournalStatus;
import dev.troupe.clusterjournal.JournalStatus.Group;
import dev.troupe.clusterjournal.JournalStatus.Node;
import dev.troupe.clusterjournal.JournalStatus.Replica;
import dev.troupe.clusterjournal.JournalStatus.ScheduledBackup;
import dev.troupe.clusterjournal.JournalStatus.State;
import dev.troupe.clusterjournal.admin.GroupSurvey;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.backup.BackupSettings;
import dev.troupe.clusterjournal.protocol.Admin.Plan;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.clusterjournal.runtime.BackupRepository;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Follower;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Turns a survey into a {@link JournalStatus}. */
@API(status = API.Status.INTERNAL)
public final class StatusReport {

  /** The kinds of problems, by which the metrics count them. */
  public enum Kind {
    QUORUM,
    REPLICA,
    DISK,
    BACKUP,
    RESTORE,
    CONSUMER,
    SETTINGS,
    UNREADABLE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private record Problem(Kind kind, String text) {}

  private final Survey survey;
  private final Placement placement;
  private final BackupRepository repository;
  private final List<Problem> problems = new ArrayList<>();
  private final JournalStatus status;

  private StatusReport(Survey survey, JournalRuntime groups) {
    this.survey = survey;
    this.placement = groups.placement();
    this.repository = groups.repository();
    this.status = build();
  }

  public static StatusReport of(Survey survey, JournalRuntime groups) {
    return new StatusReport(survey, groups);
  }

  public JournalStatus status() {
    return status;
  }

  long count(Kind kind) {
    return problems.stream().filter(it -> it.kind() == kind).count();
  }

  private void add(Kind kind, String problem) {
    problems.add(new Problem(kind, problem));
  }

  private JournalStatus build() {
    Survey deployed = survey.fullyDeployed();
    var all = survey.allGroups().filter(GroupSurvey::exists).map(this::group).toList();
    var counted = deployed.allGroups().map(GroupSurvey::name).toList();
    var groups = all.stream().filter(it -> counted.contains(it.name())).toList();
    deployed
        .allGroups()
        .filter(it -> !it.exists())
        .map(this::whyAbsent)
        .forEach(it -> add(Kind.QUORUM, it));
    checkReplicationFactor(groups);
    survey
        .groups()
        .forEach(
            it -> placement.spaceObstacle(it.number()).ifPresent(text -> add(Kind.DISK, text)));
    var names = deployed.members();
    names.addAll(survey.nodes().keySet());
    var nodes = names.stream().map(name -> node(name, groups)).toList();
    int tolerated = groups.stream().mapToInt(Group::toleratedFailures).min().orElse(-1);
    for (PartSurvey part : PartSurvey.all(survey)) {
      tolerated = Math.min(tolerated, part.check(placement.nodes(), this::add));
    }
    checkBackups();
    checkBlockedRestore(groups);
    checkConsumers();
    checkUnreadableData();
    return new JournalStatus(
        survey.layout().journal(),
        tolerated,
        all,
        nodes,
        survey.layout().plan().filter(plan -> !plan.done()).map(this::progress),
        lastBackup(),
        problems.stream().map(Problem::text).toList());
  }

  private void checkBackups() {
    var tolerated = repository.inUse().map(it -> BackupSettings.MAX_LAG.plusMillis(it.interval()));
    repository
        .age()
        .filter(age -> tolerated.filter(it -> age.compareTo(it) > 0).isPresent())
        .ifPresent(
            age ->
                add(
                    Kind.BACKUP,
                    "the backup has had no new point for %d s. Check that a node with troupe.cluster-journal.backup.folder runs, and check the clocks. If you have switched backups off, run 'troupe journal reset-backups'"
                        .formatted(age.toSeconds())));
    if (survey.layout().awaitsPromotion()) {
      add(
          Kind.RESTORE,
          "this is a restored copy of %s, whose sagas, jobs, schedules, outboxes and backups are paused. When the nodes are ready, inspect it, and then run 'troupe journal promote'. A restore that was interrupted continues only with its settings"
              .formatted(Instant.ofEpochMilli(survey.layout().restoredPoint().orElseThrow().at())));
    }
  }

  /**
   * One old disk tells the empty nodes that the groups exist, so they bootstrap none. They remember
   * that, and tell the old node when it returns empty.
   */
  private void checkBlockedRestore(List<Group> groups) {
    boolean isWaiting =
        survey.nodes().values().stream()
            .flatMap(it -> it.restore().stream())
            .anyMatch(it -> it.target().isPresent() && it.obstacle().isPresent());
    if (isWaiting && groups.stream().anyMatch(StatusReport::lacksDisksForQuorum)) {
      add(
          Kind.RESTORE,
          "troupe.cluster-journal.restore-from cannot be restored, because a node has or had the folders of an existing journal, which has no quorum. To discard that journal and restore the backup, stop all nodes, empty the folders of all of them, and only then start them. Emptying one node at a time does not help");
    }
  }

  private static boolean lacksDisksForQuorum(Group group) {
    long withoutVote = group.voters().stream().filter(it -> it.state() == State.NO_VOTE).count();
    return group.leader().isEmpty() && withoutVote > 0 && 2 * withoutVote >= group.voters().size();
  }

  private void checkConsumers() {
    survey.nodes().values().stream()
        .flatMap(it -> it.idleConsumers().stream())
        .distinct()
        .map(
            "deleted events stay on disk for the consumer '%1$s', which has not advanced since the last compaction. Run it again. If it is gone, run 'troupe journal evict-consumer %1$s'"
                ::formatted)
        .forEach(it -> add(Kind.CONSUMER, it));
  }

  /** A deploy waits for a clean status, so what it is about to repair is only a notice. */
  private void checkUnreadableData() {
    survey.nodes().values().stream()
        .filter(it -> !survey.mayAwaitDeploy(it))
        .flatMap(
            it ->
                unreadable(
                    it, "Give that node a build that can read it, or correct or discard the data"))
        .forEach(it -> add(Kind.UNREADABLE, it));
  }

  private static Stream<String> unreadable(NodeInfo info, String remedy) {
    return info.unreadable().stream()
        .map(it -> "%s cannot read %s. %s".formatted(info.node(), it, remedy));
  }

  /** A resizing overrides the settings, but cannot hide from them that no failure is tolerated. */
  private void checkReplicationFactor(List<Group> groups) {
    int configured =
        survey.nodes().values().stream().mapToInt(NodeInfo::replicationFactor).max().orElse(0);
    int factor =
        survey
            .layout()
            .plan()
            .map(it -> Math.max(it.groups().getFirst().voters().size(), Math.min(configured, 3)))
            .orElse(configured);
    var lacking =
        groups.stream()
            .filter(it -> !it.voters().isEmpty() && it.voters().size() < factor)
            .map(it -> it.name() + " has " + it.voters().size())
            .toList();
    if (!lacking.isEmpty()) {
      add(
          Kind.REPLICA,
          "too few replicas: the replication factor is %d, but %s. Resize the journal, unless that is in progress"
              .formatted(factor, String.join(", ", lacking)));
    }
  }

  public static List<String> notices(Survey survey) {
    var partial =
        survey.extensions().stream()
            .filter(survey::isPartlyDeployed)
            .map(
                group ->
                    "the voters %s are running without the group %s, which is %s. Complete the deploy that adds or removes it, or start it on every voter"
                        .formatted(
                            survey.runningWithout(group).stream().map(NodeInfo::node).toList(),
                            group.name(),
                            group.leader().isPresent() ? "less redundant" : "unavailable"));
    var unused =
        survey.layout().extensionNames().stream()
            .filter(MovableGroups::isDeletable)
            .filter(name -> survey.running(name).isEmpty())
            .map(
                name ->
                    "no reachable node runs the group %1$s. Its data is kept%2$s. If neither a later use nor a rollback needs it, use 'troupe journal delete-group %1$s'"
                        .formatted(
                            name,
                            survey.extensions().stream().anyMatch(it -> it.name().equals(name))
                                ? ""
                                : ", but is in no new backup, and does not move to new nodes"));
    var outdated =
        survey.nodes().values().stream()
            .filter(survey::mayAwaitDeploy)
            .flatMap(it -> unreadable(it, "If a deploy has yet to replace that node, continue it"));
    var omitted = survey.nodes().values().stream().flatMap(StatusReport::omitted);
    var parts = PartSurvey.all(survey).stream().flatMap(PartSurvey::notices);
    var values = survey.nodes().values().stream().flatMap(StatusReport::valueWarnings);
    return Stream.of(partial, parts, unused, outdated, omitted, values, outsideBackup(survey))
        .flatMap(it -> it)
        .toList();
  }

  private static Stream<String> outsideBackup(Survey survey) {
    String names =
        PartSurvey.all(survey).stream()
            .filter(it -> !it.isInBackup())
            .map(PartSurvey::name)
            .collect(Collectors.joining(", "));
    var notices = Stream.<String>builder();
    if (!names.isEmpty()) {
      notices.add(
          "a backup omits %s. That data is only in the nodes' data directories, and a restore does not bring it back"
              .formatted(names));
    }
    if (!names.isEmpty() && survey.layout().restored().isPresent()) {
      notices.add(
          "the restore omitted %s. That data was in no backup, so nodes with empty folders have started without it"
              .formatted(names));
    }
    survey.layout().restoredPoint().stream()
        .flatMap(
            point -> survey.extensions().stream().filter(it -> !point.groups().contains(it.name())))
        .map(
            it ->
                "the restore omitted the Raft group %s, which that backup did not have. It has started empty, which loses nothing only if a later release added it"
                    .formatted(it.name()))
        .forEach(notices);
    return notices.build();
  }

  private static Stream<String> omitted(NodeInfo info) {
    return info.omitted().stream()
        .map(
            it ->
                "%s leaves out %s. If that key has another type, give it another prefix"
                    .formatted(info.node(), it));
  }

  private static Stream<String> valueWarnings(NodeInfo info) {
    return info.valueWarnings().stream().map(it -> info.node() + " warns that " + it);
  }

  private String whyAbsent(GroupSurvey group) {
    return group.isExtension()
        ? placement
            .bootstrapObstacle(group.name())
            .orElse(group.name() + " starts once all troupe.voters run it, with the same list")
        : placement.bootstrapObstacle(group.number()).orElse(group.name() + " is starting");
  }

  private String progress(Plan plan) {
    var targets = survey.targets(plan);
    long moved = targets.stream().filter(it -> it.group().voterNames().equals(it.voters())).count();
    plan.groups().stream()
        .flatMap(it -> it.voters().stream())
        .distinct()
        .filter(node -> !survey.nodes().containsKey(node))
        .forEach(
            node ->
                add(
                    Kind.REPLICA,
                    "the request to %s may be waiting for %s: start that node, or resize without it"
                        .formatted(plan.description(), node)));
    return "%s: %d of %d groups have their new voters"
        .formatted(plan.description(), moved, targets.size());
  }

  private Optional<ScheduledBackup> lastBackup() {
    return survey.nodes().values().stream()
        .filter(info -> info.newestBackup().isPresent())
        .max(Comparator.comparingLong(info -> info.newestBackup().orElseThrow().startedAt()))
        .map(
            info -> {
              var newest = info.newestBackup().orElseThrow();
              String startedAt = Instant.ofEpochMilli(newest.startedAt()).toString();
              return new ScheduledBackup(info.node(), newest.file(), startedAt, newest.bytes());
            });
  }

  private static String whyElecting(GroupSurvey group, List<String> up) {
    return group.replies().values().stream()
        .filter(it -> it.last() > 0)
        .flatMap(it -> it.missing().stream())
        .filter(it -> !group.replies().containsKey(it.node()))
        .findFirst()
        .map(it -> "%s has no leader yet: %s %s".formatted(group.name(), it.node(), it.why()))
        .orElse(
            group.name() + " is electing a leader. If this lasts, check the network between " + up);
  }

  private Group group(GroupSurvey group) {
    var voting = new TreeSet<NodeId>();
    group.members().map(Members::voters).ifPresent(voting::addAll);
    group.members().map(Members::outgoing).ifPresent(voting::addAll);
    var voters = voting.stream().map(node -> replica(group, node)).toList();
    var learning = group.members().map(Members::learners).orElse(List.of());
    var up = voters.stream().filter(it -> it.state() == State.UP).map(Replica::node).toList();
    int spare = up.size() - (voters.size() / 2 + 1);
    boolean runsOnAll = survey.runningWithout(group).isEmpty();
    if (group.isExtension() && group.newest().isEmpty() && !survey.isPartlyDeployed(group)) {
      add(Kind.QUORUM, whyAbsent(group));
    } else if (group.leader().isEmpty() && runsOnAll) {
      add(
          Kind.QUORUM,
          spare >= 0
              ? whyElecting(group, up)
              : "%s has no quorum, so its requests fail: of its voters %s, only %s can vote. %s"
                  .formatted(group.name(), voting, up, quorumRemedy(group)));
    }
    return new Group(
        group.name(),
        group.leader().map(it -> it.node().name()),
        group.newest().map(Status::term).orElse(0L),
        group.newest().map(Status::commit).orElse(0L),
        group
            .leader()
            .flatMap(Status::health)
            .map(health -> Math.max(0, Math.min(health.margin(), spare)))
            .orElse(-1),
        voters,
        learning.stream().map(node -> replica(group, node)).toList());
  }

  private String quorumRemedy(GroupSurvey group) {
    return survey.mayRegainQuorum(group)
        ? "Start any voter that is stopped, and wait for those that are running. If this lasts, check their load and their logs"
        : "Start the others on their disks. If those are lost, force a new cluster: troupe force-new-cluster";
  }

  private Replica replica(GroupSurvey group, NodeId node) {
    long bytes =
        Optional.ofNullable(survey.nodes().get(node.name()))
            .flatMap(info -> info.replica(group.number()))
            .map(NodeInfo.Replica::bytes)
            .orElse(0L);
    Optional<Follower> follower =
        group.leader().stream()
            .flatMap(leader -> leader.followers().stream())
            .filter(it -> it.node().equals(node))
            .findFirst();
    if (follower.isPresent()) {
      State state = state(group.leader().orElseThrow(), follower.get());
      return new Replica(node.name(), state, follower.get().lag(), bytes);
    }
    Status own = group.replies().get(node);
    if (own == null) {
      return new Replica(node.name(), State.UNREACHABLE, -1, bytes);
    }
    boolean lacksVote = group.members().orElseThrow().isVoter(node) && !group.hasVote(node);
    long lag = group.newest().map(it -> Math.max(0, it.last() - own.last())).orElse(-1L);
    return new Replica(node.name(), lacksVote ? State.NO_VOTE : State.UP, lag, bytes);
  }

  private static State state(Status leader, Follower follower) {
    if (follower.roundTrip().isEmpty()) {
      return State.UNREACHABLE;
    }
    if (leader.missing().stream().anyMatch(it -> it.node().equals(follower.node()))) {
      return State.NO_VOTE;
    }
    return List.of("snapshot", "disk").contains(follower.by()) ? State.CATCHING_UP : State.UP;
  }

  private Node node(String name, List<Group> groups) {
    for (State state : State.values()) {
      var affected =
          groups.stream()
              .filter(
                  group ->
                      group.voters().stream()
                          .anyMatch(it -> it.node().equals(name) && it.state() == state))
              .map(Group::name)
              .toList();
      if (!affected.isEmpty()) {
        problem(name, state).ifPresent(it -> add(Kind.REPLICA, it.formatted(name, affected)));
      }
    }
    NodeInfo info = survey.nodes().get(name);
    if (info == null) {
      return new Node(name, false, 0, 0);
    }
    info.failure().ifPresent(failure -> add(Kind.REPLICA, name + " has failed: " + failure));
    info.problems()
        .forEach(
            it ->
                add(
                    info.spaceProblem().equals(Optional.of(it)) ? Kind.DISK : Kind.REPLICA,
                    "on " + name + ", " + it));
    info.backups().map(NodeInfo.Backups::task).ifPresent(task -> checkBackupTask(name, task));
    info.restore()
        .flatMap(NodeInfo.Restore::obstacle)
        .ifPresent(it -> add(Kind.RESTORE, "on " + name + ", " + it));
    var members = survey.fullyDeployed().members();
    if (members.contains(name) && !info.listed().containsAll(members)) {
      add(
          Kind.SETTINGS,
          "%s has troupe.cluster-journal.nodes = %s, but the journal is on %s, so that node could not rejoin with an empty disk. Update its settings and restart it"
              .formatted(name, info.listed(), members));
    }
    return new Node(name, true, info.usedBytes(), info.freeBytes());
  }

  private void checkBackupTask(String node, NodeInfo.Task task) {
    String format =
        task.cannotTry()
            ? "%s cannot write backups: %s"
            : "the last scheduled backup on %s failed: %s";
    task.failure().ifPresent(it -> add(Kind.BACKUP, format.formatted(node, it)));
  }

  /** Returns a format for the node and its affected groups. */
  private Optional<String> problem(String node, State state) {
    boolean isStarting = survey.nodes().containsKey(node) && survey.nodes().get(node).starting();
    return switch (state) {
      case UP -> Optional.empty();
      case CATCHING_UP ->
          Optional.of(
              "%s is catching up with %s. Stop no other node yet. If this lasts, check its disk and network");
      case NO_VOTE ->
          Optional.of(
              "%s has no vote in %s, because its disk is empty or has lost data, or its version is too old. A leader re-admits such a disk once it has caught up");
      case UNREACHABLE ->
          Optional.of(
              isStarting
                  ? "%s is starting, and still unreachable as a voter of %s. Stop no other node yet"
                  : survey.isRunning(node)
                      ? "%s is running, but unreachable as a voter of %s. Stop no other node yet. If this lasts, check its load, and its network to the other voters"
                      : "%s is unreachable, and a voter of %s. Start it, or replace it: troupe journal replace");
    };
  }
}
