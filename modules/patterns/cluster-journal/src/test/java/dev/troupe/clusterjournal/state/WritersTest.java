package dev.troupe.clusterjournal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored tokens of a group keep their meaning. */
class WritersTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final long CLOCK = 0x0004_0000_0000_1100L;

  /** Each value is the last token, the lowest valid one, and the clock from which lifts count. */
  @ParameterizedTest
  @CsvSource({
    "0004000000000105 0004000000000100, 0004000000000200 0004000000000100 0004000000000100",
    "0004000000000105 0004000000000100 0004000000000000, 0004000000000210 0004000000000100 0004000000000000"
  })
  void liftContinuesFromStoredTokens(String before, String after, @TempDir Path folder)
      throws IOException {
    try (var tree = new LsmTree(FileStorage.open(folder), () -> (key, value) -> true, key -> key)) {
      tree.put(Writers.KEY, bytes(before));
      var writers = new Writers(tree);
      writers.reload();
      assertThat(writers.lastToken()).isEqualTo(0x0004_0000_0000_0105L);

      writers.lift(CLOCK);
      assertThat(tree.get(Writers.KEY)).hasValue(bytes(after));
    }
  }

  private static byte[] bytes(String numbers) {
    return HEX.parseHex(numbers.replace(" ", ""));
  }
}
