package dev.troupe.node;

import dev.troupe.core.extension.Troupe;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Starts the extensions and actors of a role. If one of them stops, the node stops.
 *
 * @param guardian usable only while the guardian starts
 * @param replacements the behaviors to spawn in place of the actors with these names
 */
public record Spawner(ActorContext<?> guardian, Map<String, Behavior<?>> replacements)
    implements Troupe.Parent {

  public ActorSystem<Void> system() {
    return guardian.getSystem();
  }

  /** Starts an extension, as in {@code start(Replication::get)}. */
  public void start(Consumer<ActorSystem<?>> extension) {
    Troupe.get(system()).startUnder(this, () -> extension.accept(system()));
  }

  /** Returns a spawner that replaces one actor by another with the same protocol. */
  public Spawner replacing(String name, Behavior<?> other) {
    return new Spawner(guardian, Map.of(name, other));
  }

  @Override
  public <M> ActorRef<M> spawn(Behavior<M> behavior, String name) {
    Behavior<M> chosen = replacements.getOrDefault(name, behavior).unsafeCast();
    // The guardian reports the failure, so Pekko need not log it too.
    var silent = SupervisorStrategy.stop().withLoggingEnabled(false);
    ActorRef<M> actor = guardian.spawn(Behaviors.supervise(chosen).onFailure(silent), name);
    guardian.watch(actor);
    return actor;
  }
}
