package dev.troupe.membership;

import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.membership.live.StartedActors;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** One of the extension's actors, or the reason why this node does not run it. Thread-safe. */
final class LocalActor<M> {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private volatile Optional<ActorRef<M>> actor = Optional.empty();
  private volatile String absence;

  /**
   * @param absence says how to start the actor
   */
  LocalActor(ActorSystem<?> system, String absence) {
    this.system = system;
    this.absence = absence;
  }

  void start(ProtocolKey<M> protocol, Behavior<M> behavior) {
    var troupe = Troupe.get(system);
    if (troupe.isStartingRole()) {
      actor = Optional.of(troupe.spawnEssential(behavior, protocol.name()));
      return;
    }
    ActorRef<M> own = Actors.start(system, "troupe-" + protocol.name(), behavior);
    actor = Optional.of(own);
    StartedActors.of(system).onRival(protocol, own, () -> giveWay(protocol, own));
  }

  private void giveWay(ProtocolKey<M> protocol, ActorRef<M> own) {
    absence =
        "The application spawns its own %s actor: remove that, or use its protocol instead of Membership"
            .formatted(protocol.name());
    actor = Optional.empty();
    system.classicSystem().stop(Adapter.toClassic(own));
  }

  /**
   * @throws RejectedException if the actor does not run
   */
  ActorRef<M> ref() {
    return actor.orElseThrow(this::rejection);
  }

  /** It is logged too, because a caller that only polls is likely to ignore failures. */
  private RejectedException rejection() {
    Troupe.get(system).node().trace().emit("membership-protocol-off", "reason", absence);
    return RejectedException.byTroupe(absence);
  }

  <R> CompletionStage<R> ask(Function<ActorRef<R>, M> request) {
    return StoppedNode.guard(
        system,
        () ->
            actor
                .map(
                    it ->
                        Asks.get(system)
                            .ask(it, request, TIMEOUT)
                            .exceptionally(
                                timeout -> {
                                  throw new UnavailableException(
                                      it.path().name()
                                          + " did not reply: this node is stopping or stalled");
                                }))
                .orElseGet(() -> failedStage(rejection())));
  }
}
