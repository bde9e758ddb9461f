package dev.troupe.clusterjournal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoredTokensTest {

  private static final Instant BACKUP = Instant.parse("2027-01-31T00:00:00Z");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(longs = {0, 1L << 50, 1L << 52})
  void laterRestoreOfACopyStartsAMillionTokensHigherEachSecond(long last) throws IOException {
    long first = RestoredTokens.first(last, BACKUP, BACKUP.plusSeconds(60), Optional.empty());
    long second = RestoredTokens.first(last, BACKUP, BACKUP.plusSeconds(70), Optional.empty());

    assertThat(first).isGreaterThan(last + (1L << 32));
    assertThat(second).isEqualTo(first + 10_000_000).isLessThan(1L << 53);
  }

  @Test
  void noteInTheFolderOrdersRestoresWhenTheClockIsBehind() throws IOException {
    long previous = 1L << 50;
    for (Instant now :
        List.of(
            BACKUP.plusSeconds(60),
            BACKUP.plusSeconds(60),
            Instant.EPOCH,
            BACKUP.plusSeconds(90))) {
      long token = RestoredTokens.first(1L << 50, BACKUP, now, Optional.of(folder));
      assertThat(token).isGreaterThan(previous + (1L << 32));
      previous = token;
    }
  }

  @Test
  void clockThatWouldUseUpTheTokensIsRejected() {
    assertThatThrownBy(
            () ->
                RestoredTokens.first(
                    0, BACKUP, Instant.parse("2300-01-01T00:00:00Z"), Optional.of(folder)))
        .hasMessageContaining("clock says 2300");
    assertThat(folder).isEmptyDirectory();
  }
}
