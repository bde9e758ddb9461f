package dev.troupe.core.monitoring;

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
    void write(Level level, String event, String line);

    /** Receives a line with the failure that it reports, which may be null. */
    default void write(Level level, String event, String line, Throwable failure) {
      write(level, event, line);
    }
  }

  private final Sink sink;

  public LogSetup(Sink sink) {
    this.sink = sink;
  }

  static Sink sink(ActorSystem<?> system) {
    return system.settings().setup().get(LogSetup.class).map(it -> it.sink).orElseGet(Slf4j::new);
  }

  private static final class Slf4j implements Sink {
    @Override
    public void write(Level level, String event, String line) {
      write(level, event, line, null);
    }

    @Override
    public void write(Level level, String event, String line, Throwable failure) {
      var logger = LoggerFactory.getLogger("dev.troupe.event." + event);
      switch (level) { // not atLevel, which applications on SLF4J 1.7 lack
        case ERROR -> logger.error(line, failure);
        case WARN -> logger.warn(line, failure);
        default -> logger.info(line, failure);
      }
    }
  }
}
