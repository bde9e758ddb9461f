package dev.troupe.benchmarks.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.benchmarks.load.Forks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that Troupe commits and that fsyncs are counted. */
@Tag("cluster")
class LogSmokeTest {

  @ParameterizedTest
  @ValueSource(strings = {"Troupe", "Troupe, three JVMs by HTTP"})
  void commandsAreCommittedAndFsyncsAreCounted(String name, @TempDir Path folder) throws Exception {
    var factory = OneMain.named(name);
    try (var troupe = factory.starter().start(folder)) {
      Driver.run(
          troupe,
          100,
          Duration.ofSeconds(
              5)); // otherwise the commands in flight at the end would outnumber the counted ones
      var one = OneMain.round(troupe, 1, Duration.ofSeconds(1));
      var many = OneMain.round(troupe, 100, Duration.ofSeconds(3));
      assertThat(one.failed() + many.failed()).isZero();
      assertThat(one.perSecond()).isPositive();
      assertThat(one.fsyncs()).as("a majority's, at least").isGreaterThanOrEqualTo(1.5);
      assertThat(many.fsyncs()).as("one covers several").isLessThan(one.fsyncs());
      assertThat(Forks.decode(Forks.encode(many), Round.class)).isEqualTo(many);

      var table = new LogTable(100, 1, 1);
      table.add(OneMain.named("Troupe"), List.of(one, many)); // the baseline for the other rows
      table.add(factory, List.of(one, many));
      table.compare();
      assertThat(table.toString()).contains("## 1 outstanding", "| " + name + " |", "1.00");
    }
  }
}
