package dev.troupe.clusterjournal.replica;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.codec.ValueWarnings;
import dev.troupe.core.extension.ReplicatedParts;
import dev.troupe.core.extension.ReplicatedParts.Part;
import dev.troupe.core.extension.UnreadableData;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.runner.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Collects the state of this node's replicas for its {@link NodeInfo}. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class LocalNode {

  /** This node's part in a restore. Thread-safe. */
  public interface Restores {
    /** Returns empty if this node has neither {@code restore-from} nor a problem. */
    Optional<NodeInfo.Restore> report();

    /** Returns whether this node has that setting, and the journal may come from a backup. */
    boolean isExpected();

    /** Reports that a node has another journal than this one, which has no replica, has used. */
    void sawOtherJournal();

    /** Called after each update of the {@link Placement}. */
    void placementChanged();

    /** Called every second. */
    void tick();
  }

  /** How long an application has to start its groups. */
  private static final Duration STARTUP = Duration.ofSeconds(30);

  /** A little less, so that a group that it has not started by then is never without its member. */
  private static final Duration DORMANT_AFTER = STARTUP.minusSeconds(5);

  private final long startedAt;
  private final ActorSystem<?> system;
  private final NodeContext node;
  private final ClusterJournalSettings settings;
  private final DiskSpace disk;
  private final Map<String, Supplier<Optional<String>>> activities = new ConcurrentSkipListMap<>();
  private final Map<Integer, Long> lastContacts = new ConcurrentSkipListMap<>();
  private final Map<Integer, HeldEvents> heldEvents = new ConcurrentSkipListMap<>();
  private final AtomicReference<String> failure = new AtomicReference<>();
  private volatile Optional<Supplier<CompletionStage<NodeInfo.Backups>>> backups = Optional.empty();
  private volatile Restores restores;
  private volatile boolean isStopping;

  public LocalNode(ActorSystem<?> system, NodeContext node, ClusterJournalSettings settings) {
    this.system = system;
    this.node = node;
    this.startedAt = node.monotonic().nanos();
    this.settings = settings;
    this.disk = new DiskSpace(new GroupFolders(system, settings));
  }

  public DiskSpace disk() {
    return disk;
  }

  /**
   * Sets the source of an activity's problem.
   *
   * @param problem completes a sentence that starts with the activity; called on any thread
   */
  public void report(String activity, Supplier<Optional<String>> problem) {
    activities.put(activity, problem);
  }

  /** Returns what this node's replica of a group knows about the consumers that hold events. */
  public HeldEvents heldEvents(int group) {
    return heldEvents.computeIfAbsent(group, any -> new HeldEvents());
  }

  /** Erases the groups that a layout on this node's disk has as deleted. */
  public void stored(Layout layout) {
    layout.successors().forEach(MovableGroups.get(system)::eraseBefore);
  }

  /**
   * Runs a dormant member of each group that exists and that the application has not started in
   * time. If it is dormant on another node, there is no reason to wait.
   */
  void keepExistingGroups(Placement placement) {
    boolean isLate = isStopping || node.monotonic().nanos() - startedAt >= DORMANT_AFTER.toNanos();
    for (String group : placement.layout().groupsToKeep()) {
      if (isLate || placement.isDormantOnAnother(node.id(), group)) {
        MovableGroups.get(system).keep(node, group);
      }
    }
  }

  /** Notes that the application is stopping, so that dormant members need not wait for it. */
  public void expectNoMoreGroups() {
    isStopping = true;
  }

  /** Notes that this node's member of the group has a leader. */
  public void hasLeader(int group) {
    lastContacts.put(group, node.wall().now().toEpochMilli());
  }

  /** Notes that a member has stopped until the node restarts. The first failure is kept. */
  public void failed(Throwable cause) {
    String detail = cause.getCause() == null ? "" : ". Cause: " + cause.getCause();
    failure.compareAndSet(null, cause.getMessage() + detail);
  }

  public Optional<String> failure() {
    return Optional.ofNullable(failure.get());
  }

  /** Sets the source of {@link NodeInfo#backups}. */
  public void reportBackups(Supplier<CompletionStage<NodeInfo.Backups>> source) {
    backups = Optional.of(source);
  }

  /** Must precede the start of the {@link NodeAgent}. */
  public void use(Restores own) {
    restores = own;
  }

  Restores restores() {
    return restores;
  }

  /** Replies from another thread, because measuring the folders blocks. */
  void inspect(ActorRef<NodeInfo> replyTo) {
    var blocking = system.dispatchers().lookup(OwnThreads.FILES);
    backups
        .map(source -> source.get().thenApply(Optional::of))
        .orElse(completedStage(Optional.empty()))
        .thenAcceptBoth(
            ReplicatedParts.of(system).list(),
            (report, parts) -> blocking.execute(() -> replyTo.tell(info(report, parts))));
  }

  private NodeInfo info(Optional<NodeInfo.Backups> backupReport, List<Part> parts) {
    var usage = DiskSpace.Usage.NONE;
    Optional<String> problem = failure();
    try {
      usage = disk.measure();
    } catch (IOException e) {
      problem = problem.or(() -> Optional.of("its folders cannot be read: " + e));
    }
    var replicas = new ArrayList<NodeInfo.Replica>();
    for (int group : usage.replicas().keySet()) {
      long lastContact = lastContacts.getOrDefault(group, 0L);
      replicas.add(new NodeInfo.Replica(group, usage.replicas().get(group), lastContact));
    }
    var problems = new ArrayList<String>();
    disk.problem(usage).ifPresent(problems::add);
    if (Pause.of(system).isOn(Pause.Reason.STARTUP)) {
      problems.add("the application is still starting. Stop no other node yet");
    }
    activities.forEach(
        (name, source) -> source.get().ifPresent(it -> problems.add(name + " " + it)));
    var listed = settings.nodes().stream().map(NodeId::name).toList();
    var extensions = MovableGroups.get(system);
    return new NodeInfo(
        node.id().name(),
        replicas,
        extensions.hosted(),
        extensions.clients(),
        extensions.erased(),
        node.monotonic().nanos() - startedAt < STARTUP.toNanos(),
        usage.used(),
        usage.free(),
        listed,
        settings.copies(),
        problems,
        problem,
        backupReport,
        restores.report(),
        disk.problem(usage),
        extensions.dormant(),
        heldEvents.values().stream().flatMap(it -> it.consumers().stream()).distinct().toList(),
        UnreadableData.of(system).list(),
        UnreadableData.omitted(system).list(),
        Duration.ofNanos(node.monotonic().nanos() - startedAt).toMillis(),
        Optional.of(parts),
        ValueWarnings.of(system).list());
  }
}
