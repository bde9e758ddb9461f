package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import dev.troupe.simulation.kernel.CallerFrame;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Problem;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.function.Effect;
import scala.concurrent.Future;
import scala.io.StdIn$;
import scala.jdk.javaapi.FutureConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * Runs an application's main method as the first step of an incarnation, and makes the ActorSystem
 * that it creates the node's. A step cannot wait, so the method ends where it begins to wait for
 * the end of the process.
 */
final class MainMethod {

  static final String CHECK_ARGUMENTS = "Give it the arguments and settings that it needs";

  /** Ends the main method. Neither {@code catch (Exception e)} nor Scala's {@code Try} stops it. */
  private static final class Unwind extends VirtualMachineError {
    private static final long serialVersionUID = 1;
  }

  private final Incarnation incarnation;
  private final Loop loop;
  private final SystemSetup setup;
  private final Function<Optional<Config>, Config> settings;
  private Config config; // null until the ActorSystem is being created
  private boolean hasEnded;
  private long effectsAtWait = Long.MAX_VALUE;

  MainMethod(
      Incarnation incarnation, SystemSetup setup, Function<Optional<Config>, Config> settings) {
    this.incarnation = incarnation;
    this.loop = incarnation.loop();
    this.setup = setup;
    this.settings = settings;
  }

  void run(Effect method) {
    try {
      method.apply();
    } catch (Unwind waiting) {
      // The node runs on.
    } catch (Exception | LinkageError thrown) {
      if (incarnation.alive()) { // a crash interrupts the start with any exception
        throw failure("threw " + thrown, CHECK_ARGUMENTS, thrown);
      }
    } finally {
      hasEnded = true;
    }
    if (incarnation.alive() && incarnation.system() == null) {
      throw failure(
          "created no ActorSystem",
          "Create one in each call, and not in a static field, which all nodes share",
          null);
    }
    if (loop.effects() > effectsAtWait) {
      throw failure(
          "uses its ActorSystem in a finally or catch block around its last wait, which the simulation ends at once",
          "Move that code behind the wait, or into a CoordinatedShutdown task",
          null);
    }
  }

  /** Returns the setup with which the ActorSystem is created instead. */
  ActorSystemSetup creating(ActorSystemSetup own) {
    if (config != null) {
      throw failure(
          "creates a second ActorSystem",
          "A node has one: pass arguments with which it starts a single node");
    }
    config =
        settings.apply(
            own.get(BootstrapSetup.class).flatMap(it -> OptionConverters.toJava(it.config())));
    return setup.over(own, config);
  }

  String systemName() {
    return setup.systemName(config);
  }

  /** Returns false for an actor that runs while the method waits. */
  boolean isCaller() {
    return !hasEnded
        && CallerFrame.ofStep(new Throwable().getStackTrace())
            .anyMatch(
                it ->
                    it.getClassName().equals(MainMethod.class.getName())
                        && it.getMethodName().equals("run"));
  }

  /** Returns only if waiting for this object no longer blocks. */
  void await(Object awaited) {
    if (isEndOfProcess(awaited)) {
      effectsAtWait = loop.effects();
      throw new Unwind();
    }
    loop.await(() -> isReady(awaited));
    if (!incarnation.alive()) {
      throw new Unwind();
    }
    if (!isReady(awaited)) {
      throw failure(
          "waits for something that takes time, but no time passes before it returns",
          "Continue in a callback, such as thenRun or registerOnMemberUp, and wait only for getWhenTerminated()");
    }
  }

  private boolean isEndOfProcess(Object awaited) {
    ActorSystem<?> system = incarnation.system();
    return switch (awaited) {
      case CompletableFuture<?> stage -> isEndOfProcess(FutureConverters.asScala(stage));
      case Future<?> future ->
          system != null
              && (future == system.whenTerminated()
                  || future == incarnation.classic().whenTerminated());
      case StdIn$ console -> true;
      default -> awaited == System.in || awaited == Thread.currentThread();
    };
  }

  private static boolean isReady(Object awaited) {
    return switch (awaited) {
      case CompletableFuture<?> future -> future.isDone();
      case Future<?> future -> future.isCompleted();
      case CountDownLatch latch -> latch.getCount() == 0;
      default -> true;
    };
  }

  Problem failure(String what, String remedy) {
    return failure(what, remedy, new Throwable("the call was here"));
  }

  private Problem failure(String what, String remedy, Throwable cause) {
    String where =
        cause == null
            ? ""
            : CallerFrame.find(cause.getStackTrace()).map(", at "::concat).orElse("");
    loop.fail(
        "the main method of %s %s%s. %s".formatted(incarnation.name(), what, where, remedy), cause);
    return loop.problem();
  }
}
