package dev.troupe.benchmarks.barelog;

import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.ClosedLoop.Client;
import dev.troupe.benchmarks.load.Forks;
import dev.troupe.benchmarks.results.Usage;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;

/**
 * Runs all contestants in one JVM in short turns, because the speed of a shared disk can triple
 * within a second. Prints one line per turn.
 */
public final class TurnsMain {

  static final List<Integer> WRITERS = List.of(1, 64);
  static final int RECORD_BYTES = 256;

  private static final Duration TURN = Duration.ofMillis(200);

  /** The number of warm-up turns, for JIT compilation. */
  private static final int WARM = 10;

  private TurnsMain() {}

  /** Arguments: a folder, and the number of turns per contestant. */
  public static void main(String[] arguments) throws Exception {
    int turns = Integer.parseInt(arguments[1]);
    var logs = new EnumMap<Contestant, Contestant.Log>(Contestant.class);
    for (Contestant contestant : Contestant.values()) {
      logs.put(contestant, contestant.open(Path.of(arguments[0])));
    }
    for (int writers : WRITERS) {
      for (int turn = -WARM; turn < turns; turn++) {
        for (var log : logs.entrySet()) {
          Turn result = turn(log.getKey(), log.getValue(), writers);
          if (turn >= 0) {
            Forks.report(result);
          }
        }
      }
    }
    for (var log : logs.values()) {
      log.close();
    }
  }

  /** The result of one contestant in one turn. */
  record Turn(Contestant contestant, int writers, double perSecond, double cpuMicros) {}

  static Turn turn(Contestant contestant, Contestant.Log log, int writers) {
    Client client =
        () -> {
          log.writer().write(ByteBuffer.allocate(RECORD_BYTES));
          return true;
        };
    Duration before = Usage.cpu();
    var measured = ClosedLoop.run(Collections.nCopies(writers, client), TURN).requireNoFailures();
    double cpuMicros = measured.microsEach(Usage.cpu().minus(before));
    return new Turn(contestant, writers, measured.perSecond(), cpuMicros);
  }
}
