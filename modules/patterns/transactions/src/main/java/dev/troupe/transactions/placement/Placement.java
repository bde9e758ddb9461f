package dev.troupe.transactions.placement;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.settings.SettingsException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apiguardian.api.API;

/** Starts named actors, each once, and restarts them when they stop. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class Placement {

  private record Placed(ActorRef<Object> entrance, AtomicReference<ActorRef<Object>> location) {
    static Placed at(ActorRef<Object> actor) {
      return new Placed(actor, new AtomicReference<>(actor));
    }

    boolean hasLocator() {
      return location.get() != entrance;
    }
  }

  private static final String PREFIX = "troupe-";
  private static final String NAME = "[A-Za-z0-9_-]{1,64}";
  private static final String JOURNAL = "pekko.persistence.journal.plugin";

  private final ActorSystem<?> system;
  private final Config config;
  private final String journal;
  private final boolean isCluster;
  private final boolean isShared;
  private final Map<String, Placed> actors = new ConcurrentSkipListMap<>();
  private final Map<String, Placed> observed = new TreeMap<>();
  private final Map<String, ActorRef<?>> instances = new ConcurrentSkipListMap<>();
  private final Map<String, CompletionStage<Done>> drains = new ConcurrentSkipListMap<>();
  private volatile boolean isDraining;

  public Placement(ActorSystem<?> system) {
    this.system = system;
    this.config = system.settings().config();
    this.journal = config.getString(JOURNAL);
    this.isCluster = system.settings().classicSettings().HasCluster();
    this.isShared =
        isCluster && !journal.matches("|troupe\\.journal|pekko\\.persistence\\.journal\\..*");
  }

  public ActorSystem<?> system() {
    return system;
  }

  /** Starts an actor on one of its nodes if the nodes share a journal, or else on this node. */
  public <M> ActorRef<M> oncePerJournal(String name, Behavior<M> behavior) {
    return start(name, behavior, isShared);
  }

  /** Starts an actor of which there must be only one, whichever node uses it. */
  public <M> ActorRef<M> once(String name, Behavior<M> behavior) {
    if (isCluster && !isShared) {
      throw SettingsException.of(
          config, JOURNAL, name + " needs a journal that all nodes share: troupe.cluster-journal");
    }
    return start(name, behavior, isShared);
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

  /** Sends a request, unless the reply completes or is cancelled before the actor is located. */
  public void request(String name, Object message, CompletableFuture<?> reply) {
    placed(name)
        .filter(it -> !reply.isDone())
        .ifPresent(
            it ->
                it.entrance()
                    .tell(it.hasLocator() ? new Locator.Request(message, reply) : message));
  }

  /**
   * Sets how a started actor finishes its work in a graceful shutdown. The function is called only
   * if the actor runs on this node, so its messages need no serializer. It has the time of the
   * phase {@code service-stop}, after which the actor stops and another node takes over.
   */
  public <M> void drainOnShutdown(String name, Function<ActorRef<M>, CompletionStage<?>> drain) {
    var begin = new CompletableFuture<Done>();
    CompletionStage<Done> end =
        begin
            .thenApply(any -> instances.get(name))
            .thenCompose(
                it ->
                    it == null
                        ? begin
                        : drain.apply(it.unsafeUpcast()).thenApply(any -> Done.done()))
            .exceptionally(failure -> Done.done()); // The next node repeats what was not finished.
    if (drains.putIfAbsent(name, end) == null) {
      onShutdown(
          CoordinatedShutdown.PhaseServiceStop(),
          name,
          () -> {
            isDraining = true;
            begin.complete(Done.done());
            return end;
          });
    }
  }

  /** Returns a stage that completes when the actor has drained, if it has anything to drain. */
  public CompletionStage<Done> whenDrained(String name) {
    return drains.getOrDefault(name, CompletableFuture.completedStage(Done.done()));
  }

  public boolean isDraining() {
    return isDraining;
  }

  private void onShutdown(String phase, String name, Supplier<CompletionStage<Done>> task) {
    CoordinatedShutdown.get(system).addTask(phase, PREFIX + name, task);
  }

  private Optional<Placed> placed(String name) {
    return Optional.ofNullable(actors.get(name))
        .or(() -> isShared && name.matches(NAME) ? Optional.of(observe(name)) : Optional.empty());
  }

  private synchronized Placed observe(String name) {
    return observed.computeIfAbsent(name, any -> locate("observer-", name, Optional.empty()));
  }

  private synchronized <M> ActorRef<M> start(String name, Behavior<M> behavior, boolean single) {
    if (!name.matches(NAME)) {
      throw new IllegalArgumentException(
          "'%s' is not a valid name: use up to 64 letters, digits, '-' and '_'".formatted(name));
    }
    return actors
        .computeIfAbsent(name, any -> place(name, host(name, behavior), single))
        .entrance()
        .unsafeUpcast();
  }

  private Placed place(String name, Behavior<Object> host, boolean single) {
    if (!single) {
      return Placed.at(system.systemActorOf(host, PREFIX + name, Props.empty()));
    }
    var singleton = config.getConfig("pekko.cluster.singleton");
    if (!singleton.getString("role").isEmpty() || !singleton.getString("use-lease").isEmpty()) {
      return Placed.at(ClusterSingleton.get(system).init(SingletonActor.of(host, PREFIX + name)));
    }
    var placed = locate("locator-", name, Optional.of(host));
    onShutdown(
        CoordinatedShutdown.PhaseBeforeClusterShutdown(),
        name,
        () -> {
          var stopped = new CompletableFuture<Done>();
          placed.entrance().tell(new Locator.Withdraw(stopped));
          return stopped;
        });
    return placed;
  }

  private Placed locate(String kind, String name, Optional<Behavior<Object>> host) {
    var location = new AtomicReference<ActorRef<Object>>();
    var locator = resuming(Locator.create(PREFIX + name, host, location));
    return new Placed(system.systemActorOf(locator, PREFIX + kind + name, Props.empty()), location);
  }

  static Behavior<Object> resuming(Behavior<Object> behavior) {
    return Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume());
  }

  /** A persistent actor stops when its journal fails, so supervising it is not enough. */
  private <M> Behavior<Object> host(String name, Behavior<M> behavior) {
    var silentStop = SupervisorStrategy.stop().withLoggingEnabled(false);
    Behavior<Object> parent =
        Behaviors.setup(
            context -> {
              var child =
                  context.spawn(Behaviors.supervise(behavior).onFailure(silentStop), "instance");
              context.watch(child);
              instances.put(name, child);
              return BehaviorBuilder.create()
                  .onAnyMessage(
                      message -> {
                        child.unsafeUpcast().tell(message);
                        return Behaviors.same();
                      })
                  .onSignal(
                      PostStop.class,
                      stop -> {
                        instances.remove(name);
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
  private <M> Behavior<M> restart(String name, Throwable failure) {
    instances.remove(name);
    if (Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .noneMatch(JournalFailureException.class::isInstance)) {
      system.log().error("{} has failed, and restarts with backoff", name, failure);
    }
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

  /** Returns the configuration, with the journal's own read journal if the key has its default. */
  public Config configWithReadJournal(String key) {
    if (journal.isEmpty() || !config.getString(key).equals("troupe.read-journal")) {
      return config;
    }
    return Stream.of("read-journal", "query", "queries")
        .map(suffix -> journal.replaceFirst("journal$", suffix))
        .filter(plugin -> !plugin.equals(journal) && config.hasPath(plugin + ".class"))
        .map(plugin -> config.withValue(key, ConfigValueFactory.fromAnyRef(plugin)))
        .findFirst()
        .orElseThrow(
            () -> SettingsException.of(config, key, "name the read journal of " + journal));
  }
}
