package dev.troupe.core.live;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import dev.troupe.core.settings.ApplicationConf;
import dev.troupe.core.settings.ProductionSettings;
import dev.troupe.core.settings.SettingsException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apiguardian.api.API;

/**
 * Makes a node that cannot start exit with a failure, if its settings include {@code
 * troupe-exit.conf}.
 *
 * <p>Pekko reports a failed start as a call of {@code ActorSystem.terminate()}, and exits with 0
 * after both. That file therefore leaves this exit to this extension, which starts before all
 * others. It exits after that call only if the start has failed: the process belongs to the
 * application.
 */
@API(status = API.Status.INTERNAL)
public final class ExitCodes implements Extension {

  /** Named in {@code reference.conf}. */
  public static final class Id extends ExtensionId<ExitCodes> {
    private static final Id INSTANCE = new Id();

    /** Called by Pekko. */
    public static Id getInstance() {
      return INSTANCE;
    }

    @Override
    public ExitCodes createExtension(ActorSystem<?> system) {
      return new ExitCodes(system);
    }
  }

  private static final String ON_TERMINATE =
      "reason-overrides.\"org.apache.pekko.actor.CoordinatedShutdown$ActorSystemTerminateReason$\"";

  /**
   * How long the exception of a failed start may take to end the thread that created the system.
   */
  private static final Duration UNWINDING = Duration.ofSeconds(2);

  private final ActorSystem<?> system;
  private final Config settings;
  private final Thread creator = Thread.currentThread();
  private volatile boolean creatorFailed;

  private ExitCodes(ActorSystem<?> system) {
    this.system = system;
    this.settings = system.settings().config().getConfig("pekko.coordinated-shutdown");
    if (settings.getBoolean("exit-jvm") && settings.hasPath(ON_TERMINATE + ".exit-by-troupe")) {
      var shutdown = CoordinatedShutdown.get(system);
      var handler = creator.getUncaughtExceptionHandler();
      creator.setUncaughtExceptionHandler(
          (thread, failure) -> {
            handler.uncaughtException(thread, failure);
            if (isMain(thread)
                || isInvalidSetup(failure)
                || shutdown.getShutdownReason().isPresent()) {
              creatorFailed = true;
              system.terminate();
              // The termination can hang in Artery, but each phase has a timeout.
              shutdown
                  .runAll(CoordinatedShutdown.actorSystemTerminateReason())
                  .thenRun(() -> exitAfterFailedStart(shutdown));
            }
          });
      // Not a daemon, or the JVM would exit with 0 when Pekko's threads have stopped.
      Runnable exit =
          () -> Thread.ofPlatform().name("troupe-exit").daemon(false).start(() -> exit(shutdown));
      Adapter.toClassic(system).registerOnTermination(exit);
      ExitDeadline.start(system, this::failureCode);
    }
    if (hasLoadedSettings(system) && !isOfATestKit(system)) {
      ApplicationConf.check(system.dynamicAccess().classLoader());
    }
    ProductionSettings.check(system.settings().config());
  }

  /** Returns whether Pekko or the application has called {@code ConfigFactory.load}. */
  private static boolean hasLoadedSettings(ActorSystem<?> system) {
    return system.settings().setup().get(BootstrapSetup.class).stream()
        .allMatch(it -> it.config().forall(given -> given.hasPath("pekko.version")));
  }

  /** A test kit loads other files, so application.conf may require one that only production has. */
  private static boolean isOfATestKit(ActorSystem<?> system) {
    return system.settings().setup().get(ClockSetup.class).isPresent()
        || StackWalker.getInstance()
            .walk(frames -> frames.anyMatch(it -> it.getClassName().contains(".testkit.")));
  }

  private static void exitAfterFailedStart(CoordinatedShutdown shutdown) {
    var terminate = Optional.of(CoordinatedShutdown.actorSystemTerminateReason());
    if (shutdown.getShutdownReason().equals(terminate)) { // other reasons have their own codes
      Thread.ofPlatform().name("troupe-exit").daemon(false).start(() -> System.exit(1));
    }
  }

  /** Another thread that creates a system may belong to a pool, and outlive the start. */
  private static boolean isMain(Thread thread) {
    return thread.getName().equals("main");
  }

  /** An extension that {@code main} starts rejects its settings and arguments in this way. */
  private static boolean isInvalidSetup(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            it ->
                it instanceof SettingsException
                    || it instanceof IllegalArgumentException
                    || it instanceof ConfigException);
  }

  private void exit(CoordinatedShutdown shutdown) {
    system.getWhenTerminated().toCompletableFuture().join();
    var reason = shutdown.getShutdownReason();
    if (reason.equals(Optional.of(CoordinatedShutdown.actorSystemTerminateReason()))) {
      try {
        creator.join(UNWINDING);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      // An application may have asked for an exit with a code of its own.
      int code =
          creatorFailed
              ? 1
              : settings.getConfig(ON_TERMINATE).withFallback(settings).getInt("exit-code");
      if (code != 0) {
        System.exit(code);
      }
    } else {
      reason
          .filter(it -> !it.equals(CoordinatedShutdown.jvmExitReason()))
          .ifPresent(this::exitAsConfigured);
    }
  }

  /**
   * Pekko exits in the last phase of a shutdown, which it may never reach if the guardian's failure
   * terminates the system first.
   */
  private void exitAsConfigured(CoordinatedShutdown.Reason reason) {
    Config own = settingsOf(reason);
    if (own.getBoolean("exit-jvm")) {
      System.exit(own.getInt("exit-code"));
    }
  }

  /** Returns 0 unless this reason is a failure that ends the JVM. */
  private int failureCode(CoordinatedShutdown.Reason reason) {
    Config own = settingsOf(reason);
    return isFailure(system, reason) && own.getBoolean("exit-jvm") ? own.getInt("exit-code") : 0;
  }

  private Config settingsOf(CoordinatedShutdown.Reason reason) {
    String path = ConfigUtil.joinPath("reason-overrides", reason.getClass().getName());
    return settings.hasPath(path) ? settings.getConfig(path).withFallback(settings) : settings;
  }

  /** Downing and Troupe's failures have an exit code. A call of terminate is planned, with any. */
  public static boolean isFailure(ActorSystem<?> system, CoordinatedShutdown.Reason reason) {
    var config =
        system.settings().config().getConfig("pekko.coordinated-shutdown.reason-overrides");
    String exitCode = "\"%s\".exit-code".formatted(reason.getClass().getName());
    return !reason.equals(CoordinatedShutdown.actorSystemTerminateReason())
        && config.hasPath(exitCode)
        && config.getInt(exitCode) != 0;
  }
}
