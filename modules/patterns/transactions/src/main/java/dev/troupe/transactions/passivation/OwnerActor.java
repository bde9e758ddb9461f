package dev.troupe.transactions.passivation;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.journal.rows.Rows;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;

/**
 * The actor whose items are stored.
 *
 * @param mailbox runs a continuation as a command of the actor. Thread-safe
 * @param timer does so after a delay, unless another one replaces it
 */
record OwnerActor<S>(
    ActorContext<?> context,
    String id,
    String journal,
    EffectFactories<Wire, S> effects,
    Consumer<Continuation<S>> mailbox,
    BiConsumer<Continuation<S>, Duration> timer) {
  void later(Continuation<S> next) {
    mailbox.accept(next);
  }

  Rows.Reader reader(long minVersion) {
    return new Rows.Reader(id, Optional.of(context.getSelf()), minVersion);
  }

  /**
   * Continues with the result of a read. If that fails, the actor stops and recovers, as after a
   * failed write.
   */
  <R> void await(CompletionStage<R> read, BiFunction<S, R, Effect<Wire, S>> next) {
    read.whenComplete(
        (result, failure) ->
            later(state -> failure == null ? next.apply(state, result) : stop(failure)));
  }

  private Effect<Wire, S> stop(Throwable failure) {
    context
        .getLog()
        .warn(
            "{} could not read its rows, and restarts: {}",
            id,
            Callbacks.cause(failure).getMessage());
    return effects.none().thenStop();
  }
}
