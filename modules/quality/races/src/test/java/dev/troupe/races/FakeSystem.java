package dev.troupe.races;

import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import net.bytebuddy.ByteBuddy;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Scheduler;
import scala.concurrent.ExecutionContext;
import scala.concurrent.ExecutionContextExecutor;

/**
 * An actor system without threads, because the model checker must control them all. Actors never
 * run, tasks run on the calling thread, and the test fires the timers. Methods that are not
 * implemented here throw {@link AbstractMethodError}.
 */
public abstract class FakeSystem extends ActorSystem<Void>
    implements Scheduler, ExecutionContextExecutor {

  private static final Constructor<?> CONCRETE =
      new ByteBuddy()
          .subclass(FakeSystem.class)
          .make()
          .load(FakeSystem.class.getClassLoader())
          .getLoaded()
          .getConstructors()[0];

  private final Map<ExtensionId<?>, Extension> extensions = new LinkedHashMap<>();
  private final Queue<String> names = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> timers = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Done> terminated = new CompletableFuture<>();

  public static FakeSystem create() throws ReflectiveOperationException {
    return (FakeSystem) CONCRETE.newInstance();
  }

  /** Returns the names of the actors that were started. */
  public List<String> actors() {
    return List.copyOf(names);
  }

  /** Fires all timers, including cancelled ones: a cancellation can always come too late. */
  public void fireTimers() {
    List.copyOf(timers).forEach(Runnable::run);
  }

  @Override
  public <U> ActorRef<U> systemActorOf(Behavior<U> behavior, String name, Props props) {
    names.add(name);
    return new FakeRef<>();
  }

  @Override
  @SuppressWarnings("unchecked") // the id has created the extension
  public synchronized <T extends Extension> T registerExtension(ExtensionId<T> id) {
    return (T) extensions.computeIfAbsent(id, absent -> id.createExtension(this));
  }

  @Override
  public org.apache.pekko.actor.ActorSystem classicSystem() {
    return FakeClassicSystem.INSTANCE;
  }

  @Override
  public Scheduler scheduler() {
    return this;
  }

  @Override
  public Cancellable scheduleOnce(Duration delay, Runnable task, ExecutionContext executor) {
    timers.add(task);
    return Cancellable.alreadyCancelled();
  }

  @Override
  public ExecutionContextExecutor executionContext() {
    return this;
  }

  @Override
  public void execute(Runnable task) {
    task.run();
  }

  @Override
  public void terminate() {
    terminated.complete(Done.done());
  }

  @Override
  public CompletionStage<Done> getWhenTerminated() {
    return terminated;
  }
}
