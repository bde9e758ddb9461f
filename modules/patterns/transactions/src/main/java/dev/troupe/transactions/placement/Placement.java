package dev.troupe.transactions.placement;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.settings.SettingsException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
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

  private static final String JOURNAL = "pekko.persistence.journal.plugin";

  private final ActorSystem<?> system;
  private final Config config;
  private final String journal;
  private final boolean isCluster;
  private final boolean isShared;
  private final Map<String, ActorRef<?>> actors = new ConcurrentSkipListMap<>();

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

  /** Starts an actor as a cluster singleton if the nodes share a journal, or else on this node. */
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

  /** Returns the actor, or its proxy, if this node has started the name. */
  public <M> Optional<ActorRef<M>> find(String name) {
    return Optional.ofNullable(actors.get(name)).map(ActorRef::unsafeUpcast);
  }

  private synchronized <M> ActorRef<M> start(String name, Behavior<M> behavior, boolean single) {
    if (!name.matches("[A-Za-z0-9_-]{1,64}")) {
      throw new IllegalArgumentException(
          "'%s' is not a valid name: use up to 64 letters, digits, '-' and '_'".formatted(name));
    }
    String path = "troupe-" + name;
    var actor =
        this.<M>find(name)
            .orElseGet(
                () ->
                    single
                        ? ClusterSingleton.get(system)
                            .init(SingletonActor.of(host(name, behavior), path))
                        : system.systemActorOf(host(name, behavior), path, Props.empty()));
    actors.put(name, actor);
    return actor;
  }

  /** A persistent actor stops when its journal fails, so supervising it is not enough. */
  private <M> Behavior<M> host(String name, Behavior<M> behavior) {
    var silentStop = SupervisorStrategy.stop().withLoggingEnabled(false);
    Behavior<M> parent =
        Behaviors.setup(
            context -> {
              var child =
                  context.spawn(Behaviors.supervise(behavior).onFailure(silentStop), "instance");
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
  private <M> Behavior<M> restart(String name, Throwable failure) {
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
