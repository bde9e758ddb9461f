package dev.troupe.starter;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

class DefaultLoggingTest {

  @Test
  void withoutAConfigurationTheLevelIsInfo() throws Exception {
    assertThat(rootLevel()).isEqualTo(Level.INFO);
  }

  @Test
  void configurationOfTheApplicationWins(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("logback.xml");
    Files.writeString(file, "<configuration><root level='ERROR'/></configuration>");
    System.setProperty(ClassicConstants.CONFIG_FILE_PROPERTY, file.toString());
    try {
      assertThat(rootLevel()).isEqualTo(Level.ERROR);
    } finally {
      System.clearProperty(ClassicConstants.CONFIG_FILE_PROPERTY);
    }
  }

  private static Level rootLevel() throws Exception {
    var loggers = new LoggerContext();
    new ContextInitializer(loggers).autoConfig();
    return loggers.getLogger(Logger.ROOT_LOGGER_NAME).getLevel();
  }
}
