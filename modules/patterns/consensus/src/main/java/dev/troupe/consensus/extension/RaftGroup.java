package dev.troupe.consensus.extension;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.GroupErrors;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Follower;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.consensus.replicatedlog.Replicator.Plugins;
import dev.troupe.consensus.replicatedlog.SharedHeartbeats;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.replicatedlog.raft.LeaderToken;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Inbox;
import dev.troupe.consensus.state.OpenCalls;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.admission.SendWindow;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.live.transport.RaftStream;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * An extension's view of one Raft group. It turns outcomes into exceptions that name the cause, and
 * transfers this node's leadership at shutdown. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class RaftGroup {

  /** A member's log must be on its own disk, whatever the system's default journal is. */
  static final Plugins PLUGINS = new Plugins("troupe.journal", "troupe.snapshot-store");

  /** See {@link StateMachine#spareLag}. */
  static final Duration SPARE_LAG = Duration.ofMillis(10);

  private static final String VOTERS = "troupe.replicated-log.voters";
  private static final Duration STATUS_TIMEOUT = Duration.ofMillis(500);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(2);

  /** Reads have no limit of their own. This many hold tens of megabytes. */
  private static final int MAX_READS = 50_000;

  private static final int MIN_READS_IN_FLIGHT = 64;
  private static final String READ_NOT_SENT =
      "the read waited too long behind earlier ones, because the group is overloaded or has no leader";

  private final ActorSystem<?> system;
  private final NodeContext node;
  private final String name;
  private final ReplicatedLogSettings settings;
  private final Peers<Command> members;
  private final SendWindow reads;

  /** A flood expires as fast as it arrived, so a task for each would crowd out the useful work. */
  private final Executor failures;

  private CompletableFuture<Optional<String>> diagnosis = CompletableFuture.completedFuture(null);

  public RaftGroup(ActorSystem<?> system, NodeContext node, String name) {
    this.system = system;
    this.node = node;
    this.name = name;
    this.members = node.discovery().peers(ReplicatedLog.key(name));
    this.settings = settings(system, name);
    this.failures = new BatchingExecutor(system.executionContext());
    this.reads = new SendWindow(system, MIN_READS_IN_FLIGHT, this::readNotSent);
    settings.founders().all().forEach(members::find); // starts the lookups
    CoordinatedShutdown.get(system)
        .addTask(CoordinatedShutdown.PhaseBeforeClusterShutdown(), "leave-" + name, this::resign);
  }

  /** Reads a group's settings. Its voters default to {@code troupe.voters}. */
  public static ReplicatedLogSettings settings(ActorSystem<?> system, String name) {
    var config = system.settings().config();
    return ReplicatedLogSettings.from(
        hasOwnVoters(config, name) ? config : Troupe.get(system).configWithVoters(VOTERS), name);
  }

  /** Returns whether the settings give a group other voters than {@code troupe.voters}. */
  public static boolean hasOwnVoters(Config config, String name) {
    return config.hasPath("troupe.replicated-log.groups." + name + ".voters")
        || !config.getStringList(VOTERS).isEmpty();
  }

  public ReplicatedLogSettings settings() {
    return settings;
  }

  /** Starts this node's client of the group, and its member if the node is a voter. */
  public static ActorRef<StateClient.Message> start(ActorSystem<?> system, StateGroup<?> state) {
    var troupe = Troupe.get(system);
    var node = troupe.node();
    String name = state.name();
    var settings = settings(system, name);

    var movable = MovableGroups.get(system);
    movable.addClient(name);
    Optional<StateGroup.Hosting> hosting =
        runsMember(system, settings) ? Optional.of(hosting(system, node, name)) : Optional.empty();
    var client =
        movable.includes(node, name)
            ? state.createStandby(node, settings, movable::candidates, hosting)
            : state.create(node, settings, hosting);
    return troupe.spawnEssential(client, "group-" + name, OwnThreads.DISPATCHER);
  }

  /** A node that has a group's role may be added to that group later. */
  static boolean runsMember(ActorSystem<?> system, ReplicatedLogSettings settings) {
    var troupe = Troupe.get(system);
    return troupe.isStartingRole() || settings.founders().isVoter(troupe.node().id());
  }

  /** Starts this node's member of a group that only elects a leader. */
  ActorRef<Command> startElection(Consumer<LeaderToken> tokens) {
    var hosting = hosting(system, node, name);
    Supplier<StateMachine> machine = () -> new ElectionMachine(hosting.allowsBootstrap(), tokens);
    var member =
        Replicator.create(
            node,
            name,
            machine,
            settings,
            hosting.plugins(),
            hosting.incarnation(),
            hosting.heartbeats());
    return Troupe.get(system)
        .spawnEssential(
            member, RaftStream.actorName(system, "group-" + name), OwnThreads.DISPATCHER);
  }

  /**
   * Returns how to run this node's member, and reports that to the journal if it moves the group.
   */
  private static StateGroup.Hosting hosting(ActorSystem<?> system, NodeContext node, String name) {
    var movable = MovableGroups.get(system);
    if (Troupe.get(system).isStartingRole()) { // The logs of roles are in the default journal.
      return StateGroup.Hosting.standard(name).withSpareLag(SPARE_LAG);
    }
    var heartbeats = Optional.of(SharedHeartbeats.get(system));
    if (!movable.includes(node, name)) {
      UnoperatedGroup.register(system, node, name, /* isInBackup= */ false);
      return new StateGroup.Hosting(
          PLUGINS, () -> true, movable.hostUnoperated(name), heartbeats, SPARE_LAG);
    }
    var incarnation = movable.host(node, name);
    return new StateGroup.Hosting(
        PLUGINS, () -> movable.isNew(incarnation.resultNow()), incarnation, heartbeats, SPARE_LAG);
  }

  /** Creates the admission for one kind of change. */
  public GroupCalls changes(Duration timeout) {
    return new GroupCalls(system, name, timeout, Inbox.MAX_WAITING);
  }

  /** Creates the admission for one kind of read. */
  public GroupCalls reads(Duration timeout) {
    return new GroupCalls(system, name, timeout, MAX_READS);
  }

  /** Sends a request. After a timeout, finding the cause takes up to half a second more. */
  public <R> CompletionStage<R> ask(Inbox client, Ask<R> request, Duration timeout) {
    return OpenCalls.of(system)
        .send(client::add, request, timeout, system.executionContext(), failures)
        .thenCompose(
            outcome ->
                switch (outcome) {
                  case Outcome.Answered<R>(R reply) -> CompletableFuture.completedFuture(reply);
                  case Outcome.Refused<R>(String reason) -> throw new RejectedException(reason);
                  case Outcome.NotDone<R>(String reason) -> fail(reason, UnavailableException::new);
                  case Outcome.Unknown<R>(String reason) when request instanceof Ask.Change ->
                      fail(reason, OutcomeUnknownException::new);
                  case Outcome.Unknown<R>(String reason) -> fail(reason, UnavailableException::new);
                });
  }

  /**
   * Sends a read of the application in its turn, because the client has a window only for changes.
   *
   * @param call withdraws the read if it completes first
   * @param send gets the rest of the timeout
   */
  public <R> CompletionStage<R> read(
      Duration timeout, CompletionStage<?> call, Function<Duration, CompletionStage<R>> send) {
    long start = node.monotonic().nanos();
    return reads.send(
        timeout, call, () -> send.apply(timeout.minusNanos(node.monotonic().nanos() - start)));
  }

  private UnavailableException readNotSent() {
    return new UnavailableException(
        "group '" + name + "': " + GroupErrors.get(system).explain(name, READ_NOT_SENT));
  }

  /** See {@link SkippedTime#key}. */
  String currentKey(String key) {
    return SkippedTime.key(
        system,
        "group/" + name,
        key,
        it -> it.idempotencyTtl(RecordExecutor.KEY_WINDOW, Duration.ZERO));
  }

  private <R> CompletionStage<R> fail(String reason, Function<String, RuntimeException> exception) {
    if (StoppedNode.hasStopped(system)) {
      return CompletableFuture.failedFuture(
          exception.apply("group '%s': this node has stopped before the reply".formatted(name)));
    }
    return diagnose()
        .thenApply(cause -> exception.apply("group '%s': %s".formatted(name, cause.orElse(reason))))
        .thenCompose(CompletableFuture::failedFuture);
  }

  /** Asks the voters for their status. Requests that fail together share one round. */
  private synchronized CompletionStage<Optional<String>> diagnose() {
    if (diagnosis.isDone()) {
      var asked = new TreeSet<>(settings.founders().voters());
      asked.addAll(MovableGroups.get(system).candidates());
      var replies = asked.stream().map(this::status).toList();
      diagnosis =
          CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
              .thenApply(all -> cause(replies.stream().flatMap(it -> it.join().stream()).toList()));
    }
    return diagnosis;
  }

  private Optional<String> cause(List<Status> replies) {
    var newest = replies.stream().max(Comparator.comparingLong(Status::commit));
    Members group = newest.map(Status::members).orElse(settings.founders());
    var responding = new TreeSet<>(replies.stream().map(Status::node).toList());
    String silent =
        group.voters().stream()
            .filter(voter -> !responding.contains(voter))
            .map(NodeId::name)
            .collect(Collectors.joining(", "));
    if (silent.isEmpty()) {
      return Optional.empty();
    } else if (newest.isPresent() && newest.get().last() == 0) {
      return Optional.of(
          "no quorum: waiting for %s. The first start of a group needs all its voters"
              .formatted(silent));
    }
    return Optional.of("no quorum: waiting for " + silent)
        .filter(text -> !group.committing(settings.quorum()).isMetBy(responding));
  }

  private CompletionStage<Done> resign() {
    return status(node.id())
        .thenCompose(
            status ->
                status
                    .flatMap(RaftGroup::successor)
                    .map(
                        to ->
                            send(
                                node.id(),
                                it -> new TransferLeadership(0, to, it),
                                TRANSFER_TIMEOUT))
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
        .thenApply(reply -> Done.done());
  }

  /** Only a leader has followers. */
  private static Optional<NodeId> successor(Status status) {
    return status.followers().stream()
        .filter(it -> it.roundTrip().isPresent() && status.members().isVoter(it.node()))
        .max(Comparator.comparingLong(Follower::match))
        .map(Follower::node);
  }

  private CompletableFuture<Optional<Status>> status(NodeId of) {
    return send(of, replyTo -> new ReplicatedLog.GetStatus(0, replyTo), STATUS_TIMEOUT)
        .thenApply(reply -> reply.filter(Status.class::isInstance).map(Status.class::cast));
  }

  private CompletableFuture<Optional<Reply>> send(
      NodeId to, Function<ActorRef<Reply>, Command> request, Duration timeout) {
    return members
        .find(to)
        .map(member -> Asks.get(system).ask(member, request, timeout).toCompletableFuture())
        .orElseGet(() -> CompletableFuture.completedFuture(null))
        .handle((reply, silence) -> Optional.ofNullable(reply));
  }
}
