package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.ClusterJournal;
import dev.troupe.clusterjournal.JournalGroups;
import dev.troupe.clusterjournal.admin.Resizer;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.admin.Surveyor;
import dev.troupe.clusterjournal.backup.BackupSettings;
import dev.troupe.clusterjournal.backup.Exports;
import dev.troupe.clusterjournal.client.ActorClaim;
import dev.troupe.clusterjournal.client.Claims;
import dev.troupe.clusterjournal.client.GroupClients;
import dev.troupe.clusterjournal.client.GroupCount;
import dev.troupe.clusterjournal.client.Routes;
import dev.troupe.clusterjournal.client.Routes.Answered;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.ExpectRestore;
import dev.troupe.clusterjournal.protocol.Admin.Gap;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.Admin.Register;
import dev.troupe.clusterjournal.protocol.Admin.StartAfter;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.GroupsBegun;
import dev.troupe.clusterjournal.protocol.Journal.Highest;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Journal.ReadGroups;
import dev.troupe.clusterjournal.protocol.Journal.ReadHighest;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.ReadStanding;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.replica.LocalCompaction;
import dev.troupe.clusterjournal.replica.LocalNode;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.clusterjournal.replica.Registrar;
import dev.troupe.clusterjournal.state.EntityKeys;
import dev.troupe.clusterjournal.watch.Wakeups;
import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.consensus.replicatedlog.raft.LevelPoll;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import dev.troupe.journal.store.ByteSink;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Runs this node's members of the groups, and routes its requests to all groups. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class JournalRuntime {

  /** Reserved for the id and the other fields of a change. */
  private static final int CHANGE_OVERHEAD_BYTES = 4096;

  /** A minute for a majority to start, and the time for which it may delay its first election. */
  private static final Duration STARTUP_TIMEOUT = LevelPoll.MAX_WAIT.plusMinutes(1);

  private final ActorSystem<?> system;
  private final ClusterJournalSettings settings;
  private final int maxBytes;

  private final NodeContext node;

  private final GroupClients clients;
  private final RandomGenerator random;
  private final Claims claims;
  private final GroupCount count;
  private final Placement placement;
  private final LocalNode local;
  private final Surveyor surveyor;
  private final Resizer resizer;
  private final StartupRestore restore;
  private final BackupRepository repository;
  private final Promotion promotion;

  /** Null until the first use. */
  private org.apache.pekko.actor.typed.ActorRef<Wakeups.Message> wakeups;

  public JournalRuntime(ActorSystem<?> system, ClusterJournalSettings settings) {
    this.system = system;
    var config = system.settings().config();
    this.settings = settings;
    this.maxBytes = settings.maxBytes(config) - CHANGE_OVERHEAD_BYTES;

    String id = settings.node().isEmpty() ? system.address().getHost().orElse("") : settings.node();
    this.node = LiveNode.of(new NodeId(id), system, trace(system));
    this.placement = new Placement(settings);
    this.surveyor = new Surveyor(system, node, settings, placement);
    this.clients = new GroupClients(system, node, settings, placement);
    this.random = node.random("writers");
    this.claims = new Claims(system, this::claim);
    this.count = new GroupCount(placement::groups, new Counted());
    this.local = new LocalNode(system, node, settings);
    this.resizer = new Resizer(system, clients, surveyor);
    var backups = BackupSettings.from(config);
    this.repository = new BackupRepository(system, this);
    boolean hasRestorableWork = MovableGroups.get(system).includes(node, "coordination");
    this.promotion =
        new Promotion(system, this, hasRestorableWork || backups.restoreFrom().isPresent());
    this.restore = new StartupRestore(system, this, backups);
    local.use(restore);
    MovableGroups.get(system).use(placement);
    var compaction = new LocalCompaction(system, clients);
    new Replicas(system, node, settings, placement, clients, local, compaction, resizer, maxBytes)
        .start();
    restore.start();
    backups.folder().ifPresent(it -> new BackupSchedule(system, this, backups, it).start());
  }

  /** Monitoring discards protocol steps. The node's trace also reaches a simulation. */
  private static Trace trace(ActorSystem<?> system) {
    return system.settings().config().getBoolean("troupe.replicated-log.protocol-trace")
        ? Troupe.get(system).node().trace()
        : Monitoring.get(system);
  }

  /** Returns this node's instance, or throws if this journal is not configured. */
  public static JournalRuntime in(ActorSystem<?> system) {
    var runtime = system.registerExtension(JournalGroups.Id.getInstance()).runtime();
    if (runtime.isEmpty()) {
      throw new IllegalArgumentException(
          "%s.nodes = []: list the nodes that store the journal, at least three, identically on all nodes"
              .formatted(ClusterJournalSettings.PATH));
    }
    return runtime.get();
  }

  /** Returns the limit for the events of one atomic write. */
  public int maxBytes() {
    return maxBytes;
  }

  /** Returns the limit of an encoded change. */
  public int maxCommandBytes() {
    return ClusterJournalSettings.maxCommandBytes(system.settings().config(), 0);
  }

  /** Returns this node's wall clock time, in epoch milliseconds. */
  public long now() {
    return node.wall().now().toEpochMilli();
  }

  /** Returns the claims of this node's actors. */
  public Claims claims() {
    return claims;
  }

  /** Takes a plugin's message if it is a drain, or a recovery that must wait for a restore. */
  public boolean intercepts(Object message, boolean isRecovery, ActorRef plugin, ActorRef sender) {
    if (message instanceof Claims.Drain drain) {
      drain.forward();
      return true;
    }
    return isRecovery && restore.defers(message, plugin, sender);
  }

  /** Returns the actor at which this node's live queries wait. */
  synchronized org.apache.pekko.actor.typed.ActorRef<Wakeups.Message> wakeups() {
    if (wakeups == null) {
      wakeups =
          Actors.start(
              system, "cluster-journal-wakeups", Wakeups.create(node, settings, placement));
    }
    return wakeups;
  }

  public NodeContext node() {
    return node;
  }

  public LocalNode local() {
    return local;
  }

  public Surveyor surveyor() {
    return surveyor;
  }

  /** Surveys every node that this one has heard of. */
  public CompletionStage<Survey> survey() {
    return surveyor.survey(List.of());
  }

  /**
   * Also makes all groups continue after the same position. The offset of a consumer that has seen
   * a later event of any group is then beyond the whole backup.
   */
  public CompletionStage<Survey> surveyForBackup() {
    return survey()
        .thenCompose(
            it ->
                it.existingGroups().size() < 2
                    ? completedStage(it)
                    : new OrderedStreams(system, timeout()).newest().handle((end, failure) -> it));
  }

  public Exports exports() {
    return new Exports(system, node, surveyor, this::uniqueNumber);
  }

  public Resizer resizer() {
    return resizer;
  }

  public StartupRestore restore() {
    return restore;
  }

  public BackupRepository repository() {
    return repository;
  }

  public Promotion promotion() {
    return promotion;
  }

  public Duration timeout() {
    return settings.timeout();
  }

  public Placement placement() {
    return placement;
  }

  /** Returns group 0's catalog. */
  public CompletionStage<Catalog> catalog() {
    return read(0, new ReadCatalog()).thenApply(Catalog.class::cast);
  }

  /** Returns the state of a group's splits. */
  public CompletionStage<Standing> standing(int group) {
    return read(group, new ReadStanding()).thenApply(Standing.class::cast);
  }

  /** Returns the journal's identity, and records one if it has none. Needs feature level 2. */
  public CompletionStage<Long> identity() {
    return Registrar.register(clients, 0, uniqueNumber(), List.of());
  }

  /** Returns the number of groups, as {@link Placement#groups} does. */
  public int count() {
    return placement.groups();
  }

  /** Returns the number of groups that the journal was bootstrapped with. */
  public CompletionStage<Integer> initialGroups() {
    return count.routes().thenApply(Routes::initialGroups);
  }

  /** Returns a random positive number, to identify a claim, a write or a backup. */
  public synchronized long uniqueNumber() {
    return random.nextLong(1, Long.MAX_VALUE);
  }

  /** Outlasts a slow start of the cluster, since Pekko logs each failed recovery as an error. */
  private CompletionStage<Integer> firstContact(Duration left, BooleanSupplier isWithdrawn) {
    Duration rest = left.minus(timeout());
    return initialGroups()
        .exceptionallyCompose(
            failure ->
                rest.isPositive() && !isWithdrawn.getAsBoolean()
                    ? firstContact(rest, isWithdrawn)
                    : failedStage(failure));
  }

  /** Like {@link #read(String, Query, Class)}, but waits for a restore or a slow start. */
  public <R> CompletionStage<R> readForRecovery(String id, Query query, Class<R> answer) {
    return restore
        .allowsRecoveries()
        .thenCompose(any -> firstContact(STARTUP_TIMEOUT, () -> false))
        .thenCompose(any -> read(id, query, answer));
  }

  private CompletionStage<ActorClaim.Grant> claim(String id, BooleanSupplier isWithdrawn) {
    long writer = uniqueNumber();
    return firstContact(STARTUP_TIMEOUT, isWithdrawn)
        .thenApply(groups -> new Claim(id, writer, groups, true))
        .thenCompose(
            claim ->
                ask(id, group -> clients.change(group, claim, isWithdrawn))
                    .thenApply(it -> ActorClaim.Grant.of(claim, it)));
  }

  /**
   * Replicates a change in the id's group.
   *
   * @return the reply, once a majority has the change on disk. After a timeout the outcome is
   *     unknown
   */
  public CompletionStage<Object> change(String id, Change change) {
    return ask(id, group -> change(group, change)).thenApply(Answered::answer);
  }

  /** Replicates a change of a claim's writer, and fails if the writer is fenced. */
  public CompletionStage<Object> write(String id, Change change) {
    return change(id, change)
        .thenApply(
            answer -> {
              if (answer instanceof Journal.Fenced) {
                throw new IllegalStateException(
                    "another actor, on this node or another, has recovered %s since this one did, or a new cluster was forced, so this one can no longer write"
                        .formatted(id));
              }
              return answer;
            });
  }

  public CompletionStage<Object> change(int group, Change change) {
    return clients.change(group, change);
  }

  /**
   * Replicates a change in each group that has some of these slices, one group after the other. It
   * does not wait for {@code restore-from}.
   */
  public CompletionStage<Object> changeEach(Slices slices, Function<Slices, Change> change) {
    return route(slices, share -> change(share.group(), change.apply(share.slices())))
        .thenCompose(
            it ->
                slices
                    .after(it.share().slices())
                    .map(rest -> changeEach(rest, change))
                    .orElse(completedStage(it.answer())));
  }

  /** Runs a linearizable query in the id's group. */
  public <R> CompletionStage<R> read(String id, Query query, Class<R> answer) {
    return ask(id, query).thenApply(it -> answer.cast(it.answer()));
  }

  /** The same, but also returns which group has replied. */
  public CompletionStage<Answered> ask(String id, Query query) {
    return ask(id, group -> read(group, query));
  }

  /** Returns the highest sequence number that the id ever had. */
  public CompletionStage<Long> highest(String id) {
    return read(id, new ReadHighest(id), Highest.class).thenApply(Highest::number);
  }

  /** Runs a linearizable query in the first slice's group, about the slices that it has. */
  public CompletionStage<Answered> read(Slices slices, Function<Slices, Query> query) {
    return ask(slices, share -> read(share.group(), query.apply(share.slices())));
  }

  public CompletionStage<Object> read(int group, Query query) {
    return clients.read(group, GroupRequests.LINEARIZABLE, query);
  }

  /** Runs a query on any replica, preferably this node's, however far behind that is. */
  <R> CompletionStage<R> readStale(String id, Query query, Class<R> answer) {
    return ask(id, group -> clients.read(group, GroupRequests.STALE, query))
        .thenApply(it -> answer.cast(it.answer()));
  }

  /** Runs a query for a recovering actor. Any member that has applied its claim can answer. */
  public <R> CompletionStage<R> readClaimed(String id, Query query, Class<R> answer) {
    return ask(
            id,
            group ->
                clients.read(
                    group, claims.index(id, group).orElse(GroupRequests.LINEARIZABLE), query))
        .thenApply(it -> answer.cast(it.answer()));
  }

  private CompletionStage<Answered> ask(String id, IntFunction<CompletionStage<Object>> group) {
    if (id.length() > EntityKeys.MAX_ID_LENGTH) {
      return failedStage(new IllegalArgumentException(ClusterJournal.tooLong(id)));
    }
    if (!ByteSink.isWellFormed(id)) {
      return failedStage(
          new IllegalArgumentException(
              "the persistence id '%s' contains an unpaired surrogate: use valid Unicode"
                  .formatted(id)));
    }
    return ask(Slices.of(id), share -> group.apply(share.group()));
  }

  private CompletionStage<Answered> ask(
      Slices slices, Function<Share, CompletionStage<Object>> group) {
    return restore.whenRestored(() -> route(slices, group));
  }

  private CompletionStage<Answered> route(
      Slices slices, Function<Share, CompletionStage<Object>> group) {
    return count.routes().thenCompose(routes -> routes.ask(slices, group));
  }

  /** The requests that precede all routing. */
  private final class Counted implements GroupCount.Groups {
    @Override
    public CompletionStage<Integer> initialGroups(int group) {
      return read(group, new ReadGroups()).thenApply(answer -> ((GroupsBegun) answer).count());
    }

    /** Either all groups start after the gap, or none, if one is below feature level 2. */
    @Override
    public CompletionStage<?> identify(int count) {
      return Failures.orIfOlder(identity().thenCompose(id -> identify(count, id)), null);
    }

    private CompletionStage<Void> identify(int count, long id) {
      var start = new StartAfter(Gap.atStart(id));
      return Stages.inTurn(count, group -> change(group, new Register(id, List.of())))
          .thenCompose(any -> Stages.inTurn(count, group -> change(group, start)));
    }

    /** Uses a claim, which every feature level has, of an id that no actor has. */
    @Override
    public CompletionStage<Object> begin(int group, int count) {
      var claim = new Claim("", 0, count);
      return placement.expectsRestore()
          ? change(group, new ExpectRestore(count))
              .exceptionallyCompose(
                  it -> Failures.isOlderBuild(it) ? change(group, claim) : failedStage(it))
          : change(group, claim);
    }
  }
}
