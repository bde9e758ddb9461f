package dev.troupe.starter;

import ch.qos.logback.classic.BasicConfigurator;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import org.apiguardian.api.API;
import org.slf4j.Logger;

/**
 * Logs to the console at INFO if the application has no Logback configuration. Logback's own
 * default is DEBUG, at which Pekko logs every command and event.
 */
@API(status = API.Status.INTERNAL)
@ConfiguratorRank(ConfiguratorRank.FALLBACK)
public final class DefaultLogging extends ContextAwareBase implements Configurator {

  @Override
  public ExecutionStatus configure(LoggerContext loggers) {
    if (run(new DefaultJoranConfigurator(), loggers) != ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY) {
      run(new BasicConfigurator(), loggers);
      loggers.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
    }
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private static ExecutionStatus run(Configurator configurator, LoggerContext loggers) {
    configurator.setContext(loggers);
    return configurator.configure(loggers);
  }
}
