package dev.troupe.transactions.placement;

import com.typesafe.config.Config;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.calendar.ClusterCalendar;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.runner.Pause;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.journal.rows.JournalClass;
import dev.troupe.journal.rows.Leadership;
import dev.troupe.pekko.PluginAccess;
import dev.troupe.transactions.offsets.ReadJournals;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apiguardian.api.API;

/** Starts named actors, each once, and restarts them when they stop. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class Placement {

  private record Placed(ActorRef<Object> entrance, AtomicReference<ActorRef<Object>> location) {
    static Placed at(ActorRef<?> ref) {
      ActorRef<Object> actor = ref.unsafeUpcast();
      return new Placed(actor, new AtomicReference<>(actor));
    }

    /** Only a locator and a host can withdraw a request. */
    void tell(Object message) {
      entrance.tell(
          location.get() == entrance && message instanceof Locator.Request it
              ? it.message()
              : message);
    }
  }

  static final String PREFIX = "troupe-";
  private static final String NAME = "[A-Za-z0-9_-]{1,64}";
  private static final String SAGA_PLACEMENT = "troupe.saga.placement";
  private static final String JOURNAL = "pekko.persistence.journal.plugin";

  /** The plugins whose events only their own node has. */
  private static final List<String> LOCAL_JOURNALS =
      List.of(
          "dev.troupe.journal.LogJournal",
          "org.apache.pekko.persistence.journal.inmem.InmemJournal",
          "org.apache.pekko.persistence.journal.leveldb.LeveldbJournal");

  private final ActorSystem<?> system;
  private final Config config;
  private final String journal;
  private final boolean isCluster;
  private final boolean isShared;
  private final Optional<Leadership> followed;
  private final Map<String, Placed> actors = new ConcurrentSkipListMap<>();
  private final Map<String, Placed> observed = new ConcurrentSkipListMap<>();
  private final Map<String, Boolean> runsOnEachNode = new ConcurrentSkipListMap<>();
  private final Set<String> drains = new ConcurrentSkipListSet<>();
  private final Map<String, Partitions> spread = new ConcurrentSkipListMap<>();
  private volatile boolean isDraining;

  public Placement(ActorSystem<?> system) {
    this.system = system;
    this.config = system.settings().config();
    this.journal = config.getString(JOURNAL);
    this.isCluster = system.settings().classicSettings().HasCluster();
    this.isShared =
        isCluster
            && !journal.isEmpty()
            && JournalClass.of(system, journal).filter(Placement::isLocal).isEmpty();
    this.followed =
        switch (config.getString(SAGA_PLACEMENT)) {
          case "spread" -> Optional.empty();
          case "leader" -> Leadership.of(system);
          default -> throw SettingsException.of(config, SAGA_PLACEMENT, "use spread or leader");
        };
  }

  /** Returns the leadership that the shards of sagas follow; empty if they are spread. */
  public Optional<Leadership> followedLeadership() {
    return followed;
  }

  private static boolean isLocal(Class<?> plugin) {
    return LOCAL_JOURNALS.contains(plugin.getName())
        || plugin.getSuperclass() != null && isLocal(plugin.getSuperclass());
  }

  public Props sagaDispatcher() {
    return DispatcherSelector.fromConfig(config.getString("troupe.saga.actor-dispatcher"));
  }

  public ActorSystem<?> system() {
    return system;
  }

  /** Starts an actor on one of its nodes if the nodes share a journal, or else on this node. */
  public <M> ActorRef<M> oncePerJournal(String name, Behavior<M> behavior) {
    return start(name, behavior, isShared);
  }

  /** The same for an actor that a {@link Pause} holds up. A node that is starting only observes. */
  public synchronized <M> ActorRef<M> oncePerJournalAfterStartup(
      String name, Behavior<M> behavior) {
    var pause = Pause.of(system);
    if (!isShared || usesPekkoSingleton() || !pause.isOn(Pause.Reason.STARTUP)) {
      return oncePerJournal(name, behavior);
    }
    Function<String, Placed> observe =
        any -> {
          var placed = locate("locator-", name, Optional.empty());
          withdrawOnShutdown(name, placed, CompletableFuture.completedStage(Done.done()));
          pause.afterStartup(
              () -> placed.entrance().tell(new Locator.Started(host(name, behavior))));
          return placed;
        };
    return actors.computeIfAbsent(checked(name), observe).entrance().unsafeUpcast();
  }

  /** Starts a name whose partitions each run once, spread over the nodes that start it. */
  public synchronized <M> ActorRef<M> spread(
      String name, Function<Partitions, Partitions.Work> work) {
    if (isCluster && !isShared) {
      throw SettingsException.of(
          config, JOURNAL, name + " needs a journal that all nodes share: troupe.cluster-journal");
    }
    return actors
        .computeIfAbsent(checked(name), any -> placeHost(name, work))
        .entrance()
        .unsafeUpcast();
  }

  private Placed placeHost(String name, Function<Partitions, Partitions.Work> factory) {
    var node = Troupe.get(system).node();
    var partitions = new Partitions(node.id(), ClusterCalendar.of(system, node));
    var work = factory.apply(partitions);
    var coordinator = new AtomicReference<Placed>();
    partitions.toCoordinator = it -> coordinator.get().tell(it);
    var behavior = PartitionHost.create(partitions, work, partitions.toCoordinator);
    partitions.host =
        system.systemActorOf(Actors.resuming(behavior), Partitions.PREFIX + name, sagaDispatcher());

    onShutdown(
        CoordinatedShutdown.PhaseBeforeClusterShutdown(), "partitions-" + name, partitions::leave);
    coordinator.set(
        place(
            name,
            host(name, PartitionCoordinator.create(name, partitions, work)),
            isShared,
            partitions.left));
    spread.put(name, partitions);
    return new Placed(partitions.host.unsafeUpcast(), coordinator.get().location());
  }

  /** Returns {@link Partitions#isUpgraded}; false if this node has not started the name. */
  public boolean isUpgraded(String name) {
    return spread.containsKey(name) && spread.get(name).isUpgraded();
  }

  /** Returns among how many partitions new items are divided, if this node knows that. */
  public Optional<Integer> partitionCount(String name) {
    return Optional.ofNullable(spread.get(name))
        .map(Partitions::layout)
        .filter(it -> !it.isEmpty())
        .map(List::getLast);
  }

  /** Returns {@link Partitions#hasLevel5}; false if this node has not started the name. */
  public boolean hasLevel5(String name) {
    return spread.containsKey(name) && spread.get(name).hasLevel5();
  }

  /** Returns whether a partition of this name is known to have no reachable host. */
  public boolean isMoving(String name) {
    return isCluster
        && spread.containsKey(name)
        && spread.get(name).isMoving(Cluster.get(system).state());
  }

  public <M> ActorRef<M> onThisNode(String name, Behavior<M> behavior) {
    return start(name, behavior, false);
  }

  /** Returns the actor or its proxy; empty if no node that shares the journal can have it. */
  public <M> Optional<ActorRef<M>> find(String name) {
    return placed(name).map(it -> it.entrance().unsafeUpcast());
  }

  /** Returns whether the actor is known to run on some node. */
  public boolean isLocated(String name) {
    return placed(name).filter(it -> it.location().get() != null).isPresent();
  }

  /** Returns whether this node has started a name, or has found it on another. */
  public boolean isStarted(String name) {
    return actors.containsKey(name) || isLocated(name);
  }

  /**
   * Returns the actor if this node lacks it, and uses another node's that runs on each of its
   * nodes.
   */
  public Optional<ActorRef<?>> remoteInstance(String name) {
    Optional<ActorRef<?>> actor =
        placed(name).filter(it -> !actors.containsKey(name)).map(it -> it.location().get());
    actor.ifPresent(it -> runsOnEachNode.put(name, it.path().parent().name().equals("system")));
    return actor.filter(it -> runsOnEachNode.get(name));
  }

  /** Returns whether the actor was a {@link #remoteInstance} when it was last located. */
  public boolean hadRemoteInstance(String name) {
    return remoteInstance(name).isPresent() || runsOnEachNode.getOrDefault(name, false);
  }

  /** Sends a request, unless the reply completes or is cancelled before the actor is located. */
  public void request(String name, Object message, CompletableFuture<?> reply) {
    placed(name)
        .filter(it -> !reply.isDone())
        .ifPresent(it -> it.tell(new Locator.Request(message, reply)));
  }

  /**
   * Sets how a name finishes its work on this node in a graceful shutdown, unless that is set. It
   * has the time of the phase {@code service-stop}. The next node repeats what was not finished.
   */
  public void drainOnShutdown(String name, Supplier<CompletionStage<?>> drain) {
    if (drains.add(name)) {
      onShutdown(
          CoordinatedShutdown.PhaseServiceStop(),
          name,
          () -> {
            isDraining = true;
            return drain.get().handle((result, failure) -> Done.done());
          });
    }
  }

  /** Returns whether the nodes share a journal. */
  public boolean isShared() {
    return isShared;
  }

  /** Returns whether a journal is configured on which {@link #spread} works. */
  public boolean hasJournalForSagas() {
    return isCluster ? isShared : !journal.isEmpty();
  }

  /** Marks the start of a shutdown, from which on a failed call uses no attempt. */
  public void startDraining() {
    isDraining = true;
  }

  /**
   * Moves the partitions of each name away early in a shutdown, if all its other hosts are among
   * these members.
   */
  public void handOverTo(List<Address> members) {
    for (Partitions name : spread.values()) {
      var others = name.otherHosts();
      if (!others.isEmpty() && members.containsAll(others)) {
        name.leave();
      }
    }
  }

  public boolean isDraining() {
    return isDraining;
  }

  private void onShutdown(String phase, String name, Supplier<CompletionStage<Done>> task) {
    CoordinatedShutdown.get(system).addTask(phase, PREFIX + name, task);
  }

  private Optional<Placed> placed(String name) {
    return Optional.ofNullable(actors.get(name))
        .or(() -> Optional.ofNullable(observed.get(name)))
        .or(() -> isShared && name.matches(NAME) ? Optional.of(observer(name)) : Optional.empty());
  }

  /** Lets this node reach a name on other members, even if it has no journal itself. */
  public void observe(String name) {
    if (isCluster) {
      observer(checked(name));
    }
  }

  private synchronized Placed observer(String name) {
    return observed.computeIfAbsent(name, any -> locate("observer-", name, Optional.empty()));
  }

  /** Returns the name of the system actor that {@link #find} looks for on other nodes. */
  public static String actorName(String name) {
    return PREFIX + checked(name);
  }

  private static String checked(String name) {
    if (!name.matches(NAME)) {
      throw new IllegalArgumentException(
          "'%s' is not a valid name: use up to 64 letters, digits, '-' and '_'".formatted(name));
    }
    return name;
  }

  private synchronized <M> ActorRef<M> start(String name, Behavior<M> behavior, boolean single) {
    var now = CompletableFuture.completedStage(Done.done());
    return actors
        .computeIfAbsent(checked(name), any -> place(name, host(name, behavior), single, now))
        .entrance()
        .unsafeUpcast();
  }

  /**
   * @param mayStop what a graceful shutdown awaits before another node takes over
   */
  private Placed place(
      String name, Behavior<?> host, boolean single, CompletionStage<Done> mayStop) {
    if (!single) {
      return Placed.at(system.systemActorOf(host, PREFIX + name, Props.empty()));
    }
    if (usesPekkoSingleton()) {
      return Placed.at(ClusterSingleton.get(system).init(SingletonActor.of(host, PREFIX + name)));
    }
    var placed = locate("locator-", name, Optional.of(host));
    withdrawOnShutdown(name, placed, mayStop);
    return placed;
  }

  private boolean usesPekkoSingleton() {
    var singleton = config.getConfig("pekko.cluster.singleton");
    return !singleton.getString("role").isEmpty() || !singleton.getString("use-lease").isEmpty();
  }

  private void withdrawOnShutdown(String name, Placed placed, CompletionStage<Done> mayStop) {
    onShutdown(
        CoordinatedShutdown.PhaseBeforeClusterShutdown(),
        name,
        () -> {
          var stopped = new CompletableFuture<Done>();
          mayStop.thenRun(() -> placed.entrance().tell(new Locator.Withdraw(stopped)));
          return stopped;
        });
  }

  private Placed locate(String kind, String name, Optional<Behavior<?>> host) {
    var location = new AtomicReference<ActorRef<Object>>();
    var locator = Actors.resuming(Locator.create(PREFIX + name, host, location));
    return new Placed(
        system.systemActorOf(locator, PREFIX + kind + name, Props.empty()).unsafeUpcast(),
        location);
  }

  /** For a child whose parent reports its failure. */
  public static <M> Behavior<M> stoppingSilently(Behavior<M> behavior) {
    return Behaviors.supervise(behavior)
        .onFailure(SupervisorStrategy.stop().withLoggingEnabled(false));
  }

  /** A persistent actor stops when its journal fails, so supervising it is not enough. */
  private <M> Behavior<M> host(String name, Behavior<M> behavior) {

    Behavior<M> parent =
        Behaviors.setup(
            context -> {
              var child =
                  context.spawn(
                      stoppingSilently(behavior), "instance", DispatcherSelector.sameAsParent());
              context.watch(child);
              return BehaviorBuilder.<M>create()
                  .onAnyMessage(
                      message -> {
                        child.tell(message);
                        return Behaviors.same();
                      })
                  .onSignal(ChildFailed.class, failed -> restart(name, failed.cause()))
                  .build();
            });
    var backoff =
        SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(10), 0);
    return Behaviors.supervise(parent).onFailure(backoff.withLoggingEnabled(false));
  }

  /** Logs the failure, unless it is the journal's, which Pekko has logged with its cause. */
  static void logFailure(ActorSystem<?> system, String name, Throwable failure) {
    if (Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .noneMatch(PluginAccess.FAILURE::isInstance)) {
      system.log().error("{} has failed, and restarts with backoff", name, failure);
    }
  }

  private <M> Behavior<M> restart(String name, Throwable failure) {
    logFailure(system, name, failure);
    throw new IllegalStateException(name + " has failed", failure);
  }

  /** Turns the timeout of a request to one of these actors into one of Troupe's exceptions. */
  public static <R> CompletionStage<R> orFail(
      CompletionStage<R> reply, String actor, Function<String, TroupeException> onTimeout) {
    String message =
        "The %s did not reply in time: it may be moving to another node, or waiting for its journal or database";
    return reply.exceptionallyCompose(
        timeout -> CompletableFuture.failedStage(onTimeout.apply(message.formatted(actor))));
  }

  /** Returns the read journal of the default journal, which has the sagas, if that is known. */
  public Optional<String> readJournalOfSagas() {
    return ReadJournals.ofDefaultJournal(config)
        .or(
            () ->
                Optional.of(config.getString("troupe.outbox.read-journal"))
                    .filter(it -> !it.equals(ReadJournals.EMBEDDED)));
  }
}
