package dev.troupe.benchmarks.barelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.benchmarks.barelog.TurnsMain.Turn;
import dev.troupe.benchmarks.load.Forks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BareLogSmokeTest {

  @TempDir private Path folder;

  /** Otherwise the baseline would do less work. */
  @Test
  void allContestantsWriteTheSameNumberOfBytes() throws Exception {
    for (Contestant contestant : Contestant.values()) {
      try (var log = contestant.open(folder)) {
        Path own = folder.resolve(contestant.name());
        long before = bytes(own);
        log.writer().write(ByteBuffer.allocate(TurnsMain.RECORD_BYTES));
        log.writer().write(ByteBuffer.allocate(TurnsMain.RECORD_BYTES));
        assertThat(bytes(own) - before).as(contestant.title).isEqualTo(2 * (36 + 8 + 256));
      }
    }
  }

  private static long bytes(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  @Test
  void turnsMakeATable() throws Exception {
    var all = new ArrayList<Turn>();
    for (Contestant contestant : Contestant.values()) {
      try (var log = contestant.open(folder)) {
        for (int writers : TurnsMain.WRITERS) {
          Turn turn = TurnsMain.turn(contestant, log, writers);
          assertThat(turn.perSecond()).isPositive();
          assertThat(Forks.decode(Forks.encode(turn), Turn.class)).isEqualTo(turn);
          all.add(turn);
        }
      }
    }
    var table = new BareLogMain(1, 1);
    table.rows(all);
    assertThat(table.toString().lines().filter(row -> row.startsWith("| 64 |"))).hasSize(3);
  }
}
