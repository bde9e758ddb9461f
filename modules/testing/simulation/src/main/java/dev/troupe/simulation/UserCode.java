package dev.troupe.simulation;

import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.pekko.ContextSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Makes the application code of one simulated node fail on demand. A test wraps the callbacks and
 * behaviors that it hands to the system under test; they work normally until the test, or an {@link
 * EnvironmentFault}, makes them throw, hang or restart.
 */
public final class UserCode {

  /** The exception that wrapped code throws during a fault. */
  public static final class InjectedFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    InjectedFailure(String node) {
      super("a failure that the simulation injected into the application code of " + node);
    }
  }

  private record Fail(Runnable onEffect) {}

  private static final Runnable NOTHING = () -> {};

  private final SimulatedNode node; // null on a real JVM
  private final List<ActorRef<Object>> supervised = new ArrayList<>();
  private boolean isObtained;
  private boolean throwing;
  private boolean hanging;
  private Runnable onFirstThrow = NOTHING;
  private Runnable onFirstHang = NOTHING;

  UserCode(SimulatedNode node) {
    this.node = node;
  }

  /**
   * Returns the instance of a simulated node.
   *
   * @throws IllegalArgumentException if the node is not simulated
   */
  public static UserCode of(NodeContext node) {
    if (node instanceof SimulatedNode simulated) {
      simulated.userCode().isObtained = true;
      return simulated.userCode();
    }
    if (node instanceof Delegated wrapped) {
      return of(wrapped.node());
    }
    throw new IllegalArgumentException(
        "node " + node.id() + " is not simulated: pass the context that its guardian was given");
  }

  /**
   * Returns the instance of the node that runs this system, for a {@code Workload}. On a real JVM,
   * the code that it wraps runs unchanged.
   */
  @API(status = API.Status.EXPERIMENTAL)
  public static UserCode in(ActorSystem<?> system) {
    return system
        .settings()
        .setup()
        .get(ContextSetup.class)
        .map(it -> of(it.node()))
        .orElseGet(() -> new UserCode(null));
  }

  /** Returns whether the node's code may have wrapped anything. */
  boolean isObtained() {
    return isObtained;
  }

  /** Runs a callback, or throws {@link InjectedFailure} without running it. */
  public <T> T call(Supplier<T> callback) {
    if (throwing) {
      onFirstThrow.run();
      onFirstThrow = NOTHING;
      throw new InjectedFailure(node.toString());
    }
    return callback.get();
  }

  /** Like {@link #call}, but can also skip the callback and return a stage that never completes. */
  public <T> CompletionStage<T> callAsync(Supplier<? extends CompletionStage<T>> callback) {
    if (hanging) {
      onFirstHang.run();
      onFirstHang = NOTHING;
      return new CompletableFuture<>();
    }
    return call(callback);
  }

  /**
   * Wraps a behavior in a supervisor that restarts it on {@link InjectedFailure}, and makes it a
   * target of {@link #failActor}.
   */
  public <T> Behavior<T> supervised(Behavior<T> behavior) {
    if (node == null) {
      return behavior;
    }
    Behavior<Object> failing = Behaviors.intercept(FailOnRequest::new, behavior);
    return Behaviors.<Object>setup(
            context -> {
              supervised.add(context.getSelf());
              return Behaviors.supervise(failing)
                  .onFailure(InjectedFailure.class, SupervisorStrategy.restart());
            })
        .narrow();
  }

  /** Sets whether wrapped callbacks throw. The setting survives restarts of the node. */
  public void throwing(boolean on) {
    throwing = on;
    onFirstThrow = NOTHING;
  }

  /** Sets whether asynchronous calls hang. A call that hangs does so permanently. */
  public void hanging(boolean on) {
    hanging = on;
    onFirstHang = NOTHING;
  }

  /**
   * Makes one {@linkplain #supervised supervised} actor fail.
   *
   * @param index which of the actors, in the order of their start, modulo their number
   * @return false if the node is down or runs no such actor
   */
  public boolean failActor(int index) {
    return failActor(index, NOTHING);
  }

  boolean failActor(int index, Runnable onEffect) {
    if (supervised.isEmpty()) {
      return false;
    }
    ActorRef<Object> actor = supervised.get(Math.floorMod(index, supervised.size()));
    return node.call("fail an actor", system -> actor.tell(new Fail(onEffect)));
  }

  Runnable startThrowing(Runnable onEffect) {
    throwing = true;
    onFirstThrow = onEffect;
    return () -> throwing(false);
  }

  Runnable startHanging(Runnable onEffect) {
    hanging = true;
    onFirstHang = onEffect;
    return () -> hanging(false);
  }

  void nodeRestarted() {
    supervised.clear();
  }

  private final class FailOnRequest<T> extends BehaviorInterceptor<Object, T> {
    FailOnRequest() {
      super(Object.class);
    }

    @Override
    @SuppressWarnings("unchecked") // only Fail is sent through the widened reference
    public Behavior<T> aroundReceive(
        TypedActorContext<Object> context, Object message, ReceiveTarget<T> target) {
      if (message instanceof Fail(Runnable onEffect)) {
        onEffect.run();
        throw new InjectedFailure(node.toString());
      }
      return target.apply(context, (T) message);
    }

    @Override
    public Behavior<T> aroundSignal(
        TypedActorContext<Object> context, Signal signal, SignalTarget<T> target) {
      if (signal instanceof PostStop) {
        supervised.remove(context.asJava().getSelf());
      }
      return target.apply(context, signal);
    }
  }
}
