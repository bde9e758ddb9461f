package dev.troupe.clusterjournal.runtime;

import dev.troupe.clusterjournal.FileExchange;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerOffset;
import dev.troupe.clusterjournal.replica.DiskFence;
import dev.troupe.clusterjournal.replica.DiskSpace;
import dev.troupe.clusterjournal.replica.GroupFolders;
import dev.troupe.clusterjournal.replica.LayoutFile;
import dev.troupe.clusterjournal.replica.Maintenance;
import dev.troupe.clusterjournal.replica.NodeAgent;
import dev.troupe.clusterjournal.replica.Registrar;
import dev.troupe.clusterjournal.replica.Repair;
import dev.troupe.clusterjournal.replica.ScrubAge;
import dev.troupe.clusterjournal.replica.SplitDriver;
import dev.troupe.clusterjournal.replica.Splitter;
import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.clusterjournal.state.JournalMachine;
import dev.troupe.clusterjournal.watch.WatchServer;
import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.consensus.replicatedlog.RecordedLevels;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.live.transport.RaftStream;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.journal.JournalFailureSetup;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Supervises this node's replica of one group: the Raft member, and the actors that copy, compact
 * and repair its files. A member with damaged files is repaired and restarted. Any other failure
 * calls the node's failure hook, because a replica that fails silently is a lost replica.
 */
final class JournalNode {

  /** The Raft log is on this node's own disk, whichever journal the system uses by default. */
  private static final Replicator.Plugins LOCAL_PLUGINS =
      new Replicator.Plugins("troupe.journal", "troupe.snapshot-store");

  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(1);

  /** While no node knows group 0. {@link Promotion} pauses all work until one reports it. */
  private static final Duration BOOTSTRAP_STATUS_INTERVAL = Duration.ofMillis(100);

  sealed interface Message {}

  private record Foreign(String error) implements Message {}

  private record Tick() implements Message {}

  private record BootstrapTick() implements Message {}

  private record Replied(ReplicatedLog.Reply reply) implements Message {}

  /**
   * @param files empty for whichever are in use
   */
  private record Damaged(Optional<GroupFiles> files, IOException cause) implements Message {}

  /** The actors that are restarted together after a repair. */
  private record Member(
      ActorRef<ReplicatedLog.Command> replicator, GroupFiles files, Set<ActorRef<?>> running) {}

  private final ActorContext<Message> context;
  private final Replicas shared;
  private final ActorRef<NodeAgent.Message> agent;
  private final Registrar registrar;
  private final DiskFence fence;
  private final NodeContext node;
  private final ClusterJournalSettings settings;
  private final Splitter splitter;
  private final String group;
  private final Storage storage;
  private final ActorRef<ReplicatedLog.Reply> replies;
  private final ActorRef<FileExchange.Message> exchange;

  /** The other members, the leader first. Read by the repair. */
  private volatile List<NodeId> peers = List.of();

  private JournalMachine machine;
  private Member member;

  private ActorRef<?> repair;
  private boolean isRestarting;

  /** The content of the {@link LayoutFile}. */
  private Layout stored;

  /** The last report to the agent; null at first. */
  private Layout reported;

  static Behavior<Message> create(
      Replicas shared, ActorRef<NodeAgent.Message> agent, Splitter splitter) {
    String group = ClusterJournalSettings.group(splitter.group());
    return Actors.withTimers(
        (context, timers) -> {
          timers.startTimerWithFixedDelay(new Tick(), STATUS_INTERVAL);
          try {
            Storage storage =
                new GroupFolders(context.getSystem(), shared.settings()).open(splitter.group());
            StorageLock lock = storage.lock();
            return new JournalNode(context, shared, agent, splitter, storage).run(lock);
          } catch (IOException e) {
            return fail(context, "the folder of " + group + " cannot be opened", e);
          }
        });
  }

  /** Starts a member as a system actor, and fails the node's journal if that actor stops. */
  static Behavior<Void> watching(Behavior<Message> member, String name) {
    Behavior<Void> watcher =
        Behaviors.setup(
            context -> {
              context.watch(context.getSystem().systemActorOf(member, name, Props.empty()));
              var shutdown = CoordinatedShutdown.get(context.getSystem());
              return Behaviors.receive(Void.class)
                  .onSignal(
                      Terminated.class,
                      stopped ->
                          shutdown.getShutdownReason().isPresent()
                              ? Behaviors.stopped()
                              : fail(context, "the actor of " + name + " has stopped", null))
                  .build();
            });
    return Actors.resuming(watcher);
  }

  private JournalNode(
      ActorContext<Message> context,
      Replicas shared,
      ActorRef<NodeAgent.Message> agent,
      Splitter splitter,
      Storage storage) {
    this.context = context;
    this.shared = shared;
    this.agent = agent;
    this.node = shared.node();
    this.settings = shared.settings();
    this.splitter = splitter;
    this.group = ClusterJournalSettings.group(splitter.group());
    this.storage = storage;
    this.fence = new DiskFence(splitter.group(), shared.placement());
    this.replies = context.messageAdapter(ReplicatedLog.Reply.class, Replied::new);
    ActorRef<Message> self = context.getSelf();
    this.registrar =
        new Registrar(
            splitter.groups(),
            settings,
            splitter.group(),
            node.random("identity-" + group).nextLong(1, Long.MAX_VALUE),
            error -> self.tell(new Foreign(error)));
    this.exchange =
        spawn(
            FileExchange.create(
                node, group, storage, cause -> self.tell(new Damaged(Optional.empty(), cause))),
            "files",
            OwnThreads.FILES);
  }

  private <M> ActorRef<M> spawn(Behavior<M> behavior, String name, Props props) {
    ActorRef<M> child = context.spawn(behavior, name, props);
    context.watch(child);
    return child;
  }

  private Behavior<Message> run(StorageLock lock) throws IOException {

    stored = LayoutFile.read(storage, splitter.group());
    fence.update(stored);
    shared.local().stored(stored);
    // Until the member reports who else is one, any listed node may be.
    var recorded = stored.voters(splitter.group()).orElse(List.of());
    usePeers(
        recorded.stream().map(NodeId::new), settings.copies() > 1 ? settings.nodes() : List.of());
    startMember();
    context.getSelf().tell(new Tick());
    context.scheduleOnce(BOOTSTRAP_STATUS_INTERVAL, context.getSelf(), new BootstrapTick());
    return Behaviors.receive(Message.class)
        .onAnyMessage(this::receive)
        .onSignal(Terminated.class, this::terminated)
        .onSignal(
            PostStop.class,
            stop -> {
              machine.close();
              lock.close();
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Foreign(var error) -> {
        return fail(context, group + " was stopped", new IllegalStateException(error));
      }
      case Tick tick -> {
        if (member.running().contains(member.replicator())) {
          member.replicator().tell(new GetStatus(0, replies));
        }
      }
      case BootstrapTick tick -> {
        if (splitter.group() == 0 && shared.placement().layout().voters(0).isEmpty()) {
          context.getSelf().tell(new Tick());
          context.scheduleOnce(BOOTSTRAP_STATUS_INTERVAL, context.getSelf(), tick);
        }
      }
      case Replied(var reply) -> {
        observed((Status) reply);
        if (fence.excludes((Status) reply)) {
          return fail(
              context, group + " was stopped", new IllegalStateException(DiskFence.EXCLUDED));
        }
      }
      case Damaged(var files, var cause) -> {
        if (files.orElse(member.files()) == member.files()) {
          damaged(cause);
        }
      }
    }
    return Behaviors.same();
  }

  private void startMember() {
    var maintenance = new AtomicReference<ActorRef<Maintenance.Message>>();
    ActorRef<Message> self = context.getSelf();
    var config = context.getSystem().settings().config();
    long maxCatchUpBytes = config.getBytes(ClusterJournalSettings.PATH + ".max-catch-up-log");
    var helper =
        new GroupFiles.Helper() {
          @Override
          public void fetch(List<String> files) {
            exchange.tell(new FileExchange.Fetch(files));
          }

          @Override
          public void merge(LsmTree.Writing writing) {
            maintenance.get().tell(new Maintenance.Merge(writing));
          }

          @Override
          public void damaged(GroupFiles files, IOException cause) {
            self.tell(new Damaged(Optional.of(files), cause));
          }

          @Override
          public void heldFor(ConsumerOffset consumer) {
            shared.local().heldEvents(splitter.group()).heldFor(consumer);
          }

          @Override
          public void consumerMoved(String name, Optional<Long> position) {
            shared.local().heldEvents(splitter.group()).moved(name, position);
          }

          @Override
          public long maxCatchUpBytes() {
            return maxCatchUpBytes;
          }

          @Override
          public int group() {
            return splitter.group();
          }

          @Override
          public boolean expectsRestore() {
            return shared.placement().expectsRestore();
          }

          @Override
          public boolean allowsBootstrap() {
            return shared.placement().bootstrapObstacle(splitter.group()).isEmpty();
          }
        };
    var started = new JournalMachine(storage, helper, settings.spareLag());
    machine = started;
    shared.compaction().started(splitter.group(), started.files());
    DiskSpace disk = shared.local().disk();
    disk.add(splitter.group(), storage, started.files());
    var upkeep =
        new Maintenance(
            started.files(),
            new ScrubAge(storage, node.wall(), node.monotonic()),
            settings.scrubInterval(),
            this::checkpoint,
            disk::needsSpace);
    shared.local().report("the maintenance of " + group, upkeep::problem);
    maintenance.set(spawn(upkeep.behavior(), "merging", OwnThreads.FILES));
    var log = settings.log(config, splitter.group());
    var replicator =
        spawn(
            fence.around(Replicator.create(node, group, () -> started, log, LOCAL_PLUGINS)),
            RaftStream.actorName(context.getSystem(), "member"),
            ClusterJournalSettings.dispatcher(context.getSystem()));
    var growth =
        spawn(SplitDriver.create(replicator, splitter, shared.local()), "growth", Props.empty());
    var watches =
        spawn(
            WatchServer.create(node, splitter.group(), started, replicator),
            "watches",
            Props.empty());
    var running = new TreeSet<ActorRef<?>>(List.of(maintenance.get(), replicator, growth, watches));
    member = new Member(replicator, started.files(), running);
  }

  /** Any thread. A failure needs no handling: a caller that needs a checkpoint asks again. */
  private void checkpoint() {
    splitter.groups().change(splitter.group(), AdvancePosition.CHECKPOINT);
  }

  private void observed(Status status) {
    usePeers(status.leader().stream(), status.members().all());
    registrar.observed(status);
    LedGroups.of(context.getSystem()).update(splitter.group(), status, machine.splits());
    RecordedLevels.of(context.getSystem()).update(splitter.group(), status.members());
    status.leader().ifPresent(any -> shared.local().hasLeader(splitter.group()));
    Layout applied = machine.layout();
    shared.resizer().observed(splitter.group(), status, applied);
    Layout known =
        fence
            .update(stored.with(applied))
            .withExtensionsOf(shared.placement().layout())
            .withExtensions(MovableGroups.get(context.getSystem()).existing());
    if (status.stored() > 0 || status.commit() > 0) {
      known = known.with(splitter.group(), Registrar.voters(status));
    }
    if (!known.equals(reported)) {
      reported = known;
      agent.tell(new NodeAgent.Local(splitter.group(), known));
    }

    if (!known.equals(stored)) {
      try {
        LayoutFile.write(storage, known);
        stored = known;
      } catch (IOException e) {
        context.getLog().debug("Could not write to {}: {}", storage.describe(), e.toString());
      }
    }
    shared.local().stored(stored);
  }

  private void usePeers(Stream<NodeId> first, Collection<NodeId> rest) {
    var now =
        Stream.concat(first, rest.stream()).distinct().filter(it -> !it.equals(node.id())).toList();
    if (!now.equals(peers)) {
      peers = now;
      exchange.tell(new FileExchange.Sources(now));
    }
  }

  private void damaged(IOException cause) {
    if (peers.isEmpty()) {
      repairIs(
          Optional.of(
              "is impossible, because its only replica is damaged. Restore a backup with restore-to"));
      context
          .getLog()
          .error(
              "The only replica of {} is damaged: {}. Restore a backup with restore-to",
              group,
              cause.toString());
    } else if (repair == null && !isRestarting) {
      context
          .getLog()
          .warn(
              "This node's replica of {} is damaged: {}. It is being repaired with the files of another replica",
              group,
              cause.toString());
      node.trace().emit("replica-damaged", "group", group);
      member.files().awaitRepair();
      var members = node.discovery().peers(ReplicatedLog.key(group));
      var ports =
          new Repair.Ports(
              request -> peers.forEach(peer -> members.tell(peer, request)),
              files -> exchange.tell(new FileExchange.Fetch(files)),
              this::checkpoint,
              state -> repairIs(Optional.of(state)));
      repair = spawn(Repair.create(storage, member.files(), ports), "repair", OwnThreads.FILES);
    }
  }

  private void repairIs(Optional<String> state) {
    shared.local().report("the repair of " + group, () -> state);
  }

  private Behavior<Message> terminated(Terminated signal) throws IOException {
    ActorRef<?> child = signal.getRef();
    Throwable cause = signal instanceof ChildFailed failed ? failed.cause() : null;

    if (cause == null && child.equals(repair)) {
      repair = null;
      repairIs(Optional.empty());
      isRestarting = true;
      member.running().forEach(context::stop);
    } else {
      boolean wasOfMember = member.running().remove(child);
      boolean hitDamage = repair != null && cause instanceof UncheckedIOException;
      if (!wasOfMember || !(isRestarting || hitDamage)) {
        return fail(context, "%s of %s has stopped".formatted(child.path().name(), group), cause);
      }
    }
    if (isRestarting && member.running().isEmpty()) {
      isRestarting = false;
      machine.close();
      startMember();
      checkpoint();
      context.getLog().info("Repaired this node's replica of {}", group);
    }
    return Behaviors.same();
  }

  private static <T> Behavior<T> fail(ActorContext<?> context, String what, Throwable cause) {
    var failure =
        new IllegalStateException(
            what + ", so this node no longer holds a replica of that group. Restart the node",
            cause);
    context.getLog().error("The cluster journal has failed on this node", failure);
    JournalRuntime.in(context.getSystem()).local().failed(failure);
    JournalFailureSetup.of(Adapter.toClassic(context.getSystem())).accept(failure);
    return Behaviors.stopped();
  }
}
