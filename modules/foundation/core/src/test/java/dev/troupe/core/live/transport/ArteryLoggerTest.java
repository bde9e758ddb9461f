package dev.troupe.core.live.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.event.Logging;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.Test;

class ArteryLoggerTest {
  private static final String FAILED =
      "[outbound connection to [pekko://app@a:7355], message stream] Upstream failed, cause: ";

  private static boolean isRoutine(Class<?> source, String text) {
    return ArteryLogger.isRoutine(new Logging.Warning("source", source, text));
  }

  @Test
  void errorIsNeverRoutine() {
    String fatal = "Outbound message stream to [a] failed. Terminating system. Connection refused";

    assertThat(ArteryLogger.isRoutine(new Logging.Error("source", Materializer.class, fatal)))
        .isFalse();
  }

  @Test
  void onlyTheAbsenceOfAPeerIsRoutine() {
    String refused = "java.net.ConnectException: Connection refused";

    assertThat(isRoutine(Materializer.class, FAILED + refused)).isTrue();
    assertThat(isRoutine(Materializer.class, FAILED + "SSLHandshakeException: PKIX")).isFalse();
    assertThat(isRoutine(Materializer.class, "[orders] Upstream failed: " + refused)).isFalse();
    assertThat(isRoutine(getClass(), FAILED + refused)).isFalse();
  }
}
