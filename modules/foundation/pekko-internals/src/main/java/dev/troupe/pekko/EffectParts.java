package dev.troupe.pekko;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.persistence.typed.internal.Callback;
import org.apache.pekko.persistence.typed.internal.CompositeEffect;
import org.apache.pekko.persistence.typed.internal.EffectImpl;
import org.apache.pekko.persistence.typed.internal.EventSourcedBehaviorImpl;
import org.apache.pekko.persistence.typed.internal.ReplyEffectImpl;
import org.apache.pekko.persistence.typed.internal.SideEffect;
import org.apache.pekko.persistence.typed.internal.Stash$;
import org.apache.pekko.persistence.typed.internal.Stop$;
import org.apache.pekko.persistence.typed.internal.Unhandled$;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * A command handler's effect, taken apart. Pekko has no API for inspecting an effect, so this is
 * the only class that knows Pekko's internal effect classes. {@code EffectPartsTest} fails when
 * they change.
 *
 * @param base what is persisted, if anything
 * @param sideEffects what runs afterwards, in order
 */
@API(status = API.Status.INTERNAL)
public record EffectParts<S>(EffectImpl<Object, S> base, List<SideEffect<S>> sideEffects) {

  @SuppressWarnings("unchecked") // every effect is an EffectImpl
  public static <S> EffectParts<S> of(Effect<?, S> effect) {
    var sideEffects = new ArrayList<SideEffect<S>>();
    var inner = (EffectImpl<Object, S>) effect;
    while (inner instanceof CompositeEffect<Object, S> composite) {
      sideEffects.addAll(0, CollectionConverters.asJava(composite._sideEffects()));
      inner = (EffectImpl<Object, S>) composite.persistingEffect();
    }
    return new EffectParts<>(inner, sideEffects);
  }

  /** Returns whether the command was stashed or unhandled. */
  public boolean isStashedOrUnhandled() {
    Object kind = base;
    return kind == Stash$.MODULE$ || kind == Unhandled$.MODULE$;
  }

  public List<Object> events() {
    return List.copyOf(CollectionConverters.asJava(base.events()));
  }

  public boolean stops() {
    return sideEffects.stream().anyMatch(EffectParts::isStop);
  }

  private static boolean isStop(Object sideEffect) {
    return sideEffect == Stop$.MODULE$;
  }

  /** Returns the first {@code thenReply} that is addressed to this very reference. */
  public Optional<Callback<S>> replyTo(ActorRef<?> recipient) {
    for (SideEffect<S> sideEffect : sideEffects) {
      if (sideEffect instanceof Callback<S> callback && isReply(callback, recipient)) {
        return Optional.of(callback);
      }
    }
    return Optional.empty();
  }

  /**
   * Pekko's Java API uses one class for {@code thenReply} and {@code thenRun}, and keeps the
   * recipient only in a closure. So this inspects the closure's serialized form.
   */
  private static boolean isReply(Callback<?> callback, ActorRef<?> recipient) {
    Object lambda = callback.sideEffect();
    try {
      var describe = lambda.getClass().getDeclaredMethod("writeReplace");
      describe.setAccessible(true);
      return describe.invoke(lambda) instanceof SerializedLambda made
          && (callback instanceof ReplyEffectImpl<?, ?>
              || made.getImplMethodName().contains("$thenReply$"))
          && IntStream.range(0, made.getCapturedArgCount())
              .anyMatch(i -> made.getCapturedArg(i) == recipient);
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      return false; // The reply then gets a write of its own.
    }
  }

  /** Runs the first {@code thenReply} to this reference, and returns whether there is one. */
  public boolean runReply(ActorRef<?> recipient, S state) {
    return replyTo(recipient).map(reply -> reply.sideEffect().apply(state)).isPresent();
  }

  /** Returns a write that is followed by the side effects of all these parts, in order. */
  public static <S> Effect<Object, S> combine(Effect<?, S> write, List<EffectParts<S>> all) {
    var sideEffects = all.stream().flatMap(it -> it.sideEffects.stream()).toList();
    return new EffectParts<>(of(write).base, sideEffects).effect();
  }

  /** Returns these parts with an action in the place of the reply that {@link #runReply} ran. */
  public EffectParts<S> replacingReply(ActorRef<?> recipient, Runnable action) {
    SideEffect<S> old = replyTo(recipient).orElseThrow();
    return new EffectParts<>(
        base, sideEffects.stream().map(it -> it == old ? callback(action) : it).toList());
  }

  /** Returns these parts without {@code thenStop}, and with an action after all side effects. */
  public EffectParts<S> insteadOfStopping(Runnable action) {
    var others = new ArrayList<>(sideEffects);
    others.removeIf(EffectParts::isStop);
    others.add(callback(action));
    return new EffectParts<>(base, others);
  }

  private SideEffect<S> callback(Runnable action) {
    return new Callback<S>(
        state -> {
          action.run();
          return BoxedUnit.UNIT;
        });
  }

  /** Returns the side effects, to be run after another effect in the place of the base. */
  public Effect<Object, S> after(Effect<Object, S> other) {
    return sideEffects.isEmpty()
        ? other
        : new CompositeEffect<>(
            (EffectImpl<Object, S>) other,
            scala.collection.immutable.List.from(CollectionConverters.asScala(sideEffects)));
  }

  public Effect<Object, S> effect() {
    return after(base);
  }

  /** Returns how the actor restarts after a failed write; empty if it stops. */
  public static Optional<BackoffSupervisorStrategy> onPersistFailure(
      EventSourcedBehavior<?, ?, ?> receiver) {
    var described = (EventSourcedBehaviorImpl<?, ?, ?>) receiver.createEventSourcedBehavior();
    return described.supervisionStrategy() instanceof BackoffSupervisorStrategy backoff
        ? Optional.of(backoff)
        : Optional.empty();
  }
}
