package dev.troupe.core.monitoring;

import java.util.function.Consumer;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Replaces SLF4J as the destination of {@link Monitoring}'s lines. The simulation uses it. */
@API(status = API.Status.INTERNAL)
public final class LogSetup extends Setup {

  /** Receives the lines that pass the rate limit. */
  @FunctionalInterface
  public interface Sink {
    /**
     * @param failure the failure that the line reports, or null
     */
    void write(Level level, String event, String line, Throwable failure);
  }

  private final Sink sink;

  public LogSetup(Sink sink) {
    this.sink = sink;
  }

  /** Returns a setup that logs as usual, and also passes on each failure that is logged. */
  public static LogSetup reporting(Consumer<Throwable> failures) {
    return new LogSetup(
        (level, event, line, failure) -> {
          writeToSlf4j(level, event, line, failure);
          if (failure != null) {
            failures.accept(failure);
          }
        });
  }

  static Sink sink(ActorSystem<?> system) {
    var setup = system.settings().setup().get(LogSetup.class);
    return setup.map(it -> it.sink).orElse(LogSetup::writeToSlf4j);
  }

  private static void writeToSlf4j(Level level, String event, String line, Throwable thrown) {
    Throwable failure = PrintableFailure.of(thrown);
    var logger = LoggerFactory.getLogger("dev.troupe.event." + event);
    switch (level) { // not atLevel, which applications on SLF4J 1.7 lack
      case ERROR -> logger.error(line, failure);
      case WARN -> logger.warn(line, failure);
      default -> logger.info(line, failure);
    }
  }
}
