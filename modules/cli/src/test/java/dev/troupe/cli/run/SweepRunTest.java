package dev.troupe.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.harness.script.Script;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.sweep.KeptSeeds;
import dev.troupe.scenarios.sweep.SweepOutcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepRunTest {

  @TempDir Path folder;

  private Script script;
  private SweepOutcome outcome;

  @BeforeEach
  void copyScript() throws IOException {
    Files.copy(Path.of("../../conf/scenarios/stampede.conf"), folder.resolve("stampede.conf"));
    script = Scripts.named("stampede", folder);
    outcome = new SweepOutcome(script);
  }

  @Test
  void everyFailedSeedIsPrintedWithItsReplayCommand() throws IOException {
    for (int seed = 1; seed <= 12; seed++) {
      add(seed, "broken");
    }
    add(13, "unknown");
    String report = report(false);
    for (int seed = 1; seed <= 13; seed++) {
      assertThat(report)
          .contains("%s: seed %d: ".formatted(seed < 13 ? "broken" : "inconclusive", seed))
          .contains(" run stampede --world sim --seed " + seed + "\n");
    }
  }

  @Test
  void seedsFileIsChangedOnlyOnRequest() throws IOException {
    add(7007, "broken");
    assertThat(report(false)).contains("stampede.seeds (or pass --keep-seeds):\n7007\n");
    assertThat(KeptSeeds.file(script)).doesNotExist();
    report(true);
    assertThat(KeptSeeds.read(script)).containsExactly(7007L);
    assertThat(report(false)).doesNotContain("--keep-seeds");
  }

  @Test
  void inconclusiveVerdictNamesWhatIsMissing() throws IOException {
    add(1, "unknown");
    assertThat(report(false))
        .contains(
            "stampede: inconclusive, a check could not decide in 1 of 1 seeds;"
                + " no seed reached request-refused; no seed broke the twin");
  }

  @Test
  void keptSeedsRunFirstAndOnlyOnce() {
    var range = new SeedRange(1, 4);
    var kept = List.of(9L, 1L, 9L);
    assertThat(range.after(kept, () -> true)).toIterable().containsExactly(9L, 1L, 2L, 3L, 4L);
    assertThat(range.countWith(kept)).isEqualTo(5);
  }

  @Test
  void exhaustedTimeBudgetStillRunsTheKeptSeedsAndOneNewSeed() {
    assertThat(new SeedRange(1, 1000).after(List.of(1L), () -> false))
        .toIterable()
        .containsExactly(1L, 2L);
  }

  @Test
  void timeBudgetIsCheckedBeforeEachSeed() {
    var timeIsLeft = new AtomicBoolean(true);
    var seeds = new SeedRange(1, 1000).after(List.of(), timeIsLeft::get);
    assertThat(List.of(seeds.next(), seeds.next(), seeds.next())).containsExactly(1L, 2L, 3L);
    timeIsLeft.set(false);
    assertThat(seeds.hasNext()).isFalse();
  }

  private void add(long seed, String verdict) throws IOException {
    String json =
        """
        {"seed": %d, "pattern": {"checks": [{"name": "a-check", "verdict": "%s", "detail": "x"}]}}
        """;
    outcome.add(new ObjectMapper().readTree(json.formatted(seed, verdict)));
  }

  private String report(boolean keepSeeds) {
    var text = new StringWriter();
    var flags = new SweepRun.Flags(true, Optional.empty(), keepSeeds);
    new SweepRun("stampede", script, flags, new PrintWriter(text))
        .report(outcome, Duration.ofSeconds(1));
    return text.toString();
  }
}
