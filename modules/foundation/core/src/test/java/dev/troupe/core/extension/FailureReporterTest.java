package dev.troupe.core.extension;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class FailureReporterTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private final FailureReporter reporter =
      FailureReporter.of(KIT.system(), FailureReporter.Kind.JOB, "mail");

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private double value(String metric) {
    return reporter.monitoring().meters().all().stream()
        .filter(
            it -> it.metric.name().equals(metric) && it.tagValues.equals(List.of("job", "mail")))
        .findFirst()
        .orElseThrow()
        .value();
  }

  @Test
  void allFailuresAreCountedAndAFewLoggedWithTheirStackTrace() {
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    var logger = (Logger) LoggerFactory.getLogger("dev.troupe.event.attempt-failed");
    logger.setLevel(ch.qos.logback.classic.Level.WARN);
    logger.setAdditive(false);
    logger.addAppender(lines);
    var failure = new IllegalStateException("not sent", new IOException("refused"));

    IntStream.range(0, 100)
        .forEach(job -> reporter.attemptFailed(job, new CompletionException(failure)));

    assertThat(value("troupe.failed.attempts")).isEqualTo(100);
    assertThat(lines.list).hasSize(5);
    assertThat(lines.list.getFirst().getMessage())
        .contains("job 'mail'", "not sent, caused by", "refused");
    assertThat(lines.list.getFirst().getThrowableProxy().getMessage()).isEqualTo("not sent");
  }

  @Test
  void gaugeHasNoValueAfterItsOwnerStopped() {
    reporter.deadLetters(3);
    assertThat(value("troupe.dead.letters")).isEqualTo(3);

    reporter.stopped();
    assertThat(value("troupe.dead.letters")).isNaN();
  }
}
