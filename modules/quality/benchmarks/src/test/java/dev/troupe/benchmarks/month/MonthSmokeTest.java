package dev.troupe.benchmarks.month;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs three days of the month on real JVMs. */
@Tag("cluster")
@Timeout(300)
class MonthSmokeTest {

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void lostVolumeAndRestoreEndWithACleanAuditAndFullRedundancy() {
    var days = List.of(Operation.LOST_VOLUME, Operation.BACKUP, Operation.RESTORE);
    assertThatNoException()
        .as("the logs are in %s", folder)
        .isThrownBy(
            () ->
                MonthMain.run(
                    folder.resolve("month"),
                    "troupe-failover.conf",
                    days,
                    new SplittableRandom(1)));
  }
}
