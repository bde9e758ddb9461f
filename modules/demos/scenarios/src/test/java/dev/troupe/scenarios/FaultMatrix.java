package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import dev.troupe.harness.script.FaultKeyword;
import dev.troupe.harness.script.Overrides;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.ScriptException;
import dev.troupe.harness.script.ScriptWriter;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every fault against every workload in the simulation, with all the workload's checks. Each
 * pair must hold, be inconclusive, or be rejected with a reason. Only a fault that destroys the
 * only copy of acknowledged data must be reported as broken, by exactly the checks that see that
 * loss.
 *
 * <p>{@code -Dtroupe.pairs=REGEX} selects pairs by their names, such as {@code gossiping/leave}.
 * Each subclass runs a share of the workloads.
 */
abstract class FaultMatrix {

  private static final int SHARES = 5;
  private static final Pattern SELECTED = Pattern.compile(System.getProperty("troupe.pairs", ""));

  /** Only scripts of earlier releases have its workload. */
  private static final String EARLIER_SCRIPT = "src/test/resources/earlier/black-friday.conf";

  /** These workloads have no replicas. The values are the checks that must report the loss. */
  private static final Map<String, List<String>> DATA_LOSS =
      Map.of(
          "noting/empty-disk", List.of("nothing-noted-is-lost"),
          "noting/old-disk", List.of("nothing-noted-is-lost"),
          "ordering/empty-disk", List.of("nothing-acknowledged-is-lost"),
          "ordering/old-disk", List.of("nothing-acknowledged-is-lost"),
          "choreographing/empty-disk", List.of("nothing-acknowledged-is-lost"),
          // Orders in the backup wait for events that the lost disk had acknowledged.
          "choreographing/old-disk", List.of("nothing-acknowledged-is-lost", "every-order-ends"),
          "transferring/empty-disk", List.of("bank"),
          "transferring/old-disk", List.of("bank"));

  private final Stage stage = SimulatedStage.fast();
  private final int share;

  @TempDir Path folder;

  FaultMatrix(int share) {
    this.share = share;
  }

  @TestFactory
  Stream<DynamicTest> onlyDataLossBreaksAWorkload() {
    var kinds = List.copyOf(JobRegistry.vocabulary().kinds().keySet());
    var shipped =
        Stream.concat(Scripts.names(ScriptsTest.FOLDER).stream(), Stream.of(EARLIER_SCRIPT))
            .map(name -> Scripts.named(name, ScriptsTest.FOLDER))
            .toList();
    return IntStream.range(0, kinds.size())
        .filter(index -> index % SHARES + 1 == share)
        .mapToObj(index -> template(kinds.get(index), shipped))
        .flatMap(template -> Stream.of(FaultKeyword.values()).map(fault -> pair(template, fault)))
        .filter(test -> SELECTED.matcher(test.getDisplayName()).find());
  }

  /** Returns the shipped script that puts the least load on the workload. */
  private static Script template(String kind, List<Script> shipped) {
    return shipped.stream()
        .filter(script -> script.workload().kind().equals(kind))
        .min(Comparator.comparingDouble(script -> script.workload().perSecond("rate", 0)))
        .orElseThrow(() -> new AssertionError("no script in conf/scenarios runs " + kind));
  }

  private DynamicTest pair(Script template, FaultKeyword fault) {
    String name = template.workload().kind() + "/" + fault.key();
    return dynamicTest(name, () -> System.out.println(name + ": " + run(name, template, fault)));
  }

  private String run(String pair, Script template, FaultKeyword fault) throws IOException {
    var checks = JobRegistry.vocabulary().kinds().get(template.workload().kind()).checkers();
    String text =
        Overrides.apply(
            ScriptWriter.text(template),
            "reached = [], expect = %s, faults = [%s]".formatted(checks, faults(fault)));
    Script script;
    try {
      script =
          Scripts.named(Files.writeString(folder.resolve("pair.conf"), text).toString(), folder);
    } catch (ScriptException e) {
      assertThat(e.getMessage().lines())
          .singleElement()
          .asString()
          .contains("'%s' ".formatted(fault.key()), "this workload");
      return "rejected: " + e.getMessage();
    }
    var result = ScenarioRunner.pattern(script, stage, 1).verdicts();
    assertThat(result.checks())
        .filteredOn(check -> check.verdict() == Verdict.BROKEN)
        .as(
            "%s%s",
            ScriptWriter.text(script), result.checks().stream().map(CheckResult::detail).toList())
        .map(CheckResult::name)
        .containsExactlyInAnyOrderElementsOf(DATA_LOSS.getOrDefault(pair, List.of()));
    return result.verdict().label()
        + " "
        + result.checks().stream()
            .filter(check -> check.verdict() == Verdict.UNKNOWN)
            .map(CheckResult::name)
            .toList();
  }

  /** Returns the fault, and those without which it has no effect. */
  private static String faults(FaultKeyword fault) {
    String text =
        switch (fault) {
          case PAUSE,
              CRASH,
              KILL,
              POWER_CUT,
              DISK_FULL,
              DISK_FAILS,
              EMPTY_DISK,
              CALLBACK_THROWS,
              CALLBACK_HANGS ->
              "{ at = 2s, %s = node-1, for = 7s }";
          case LEAVE, BACKUP_DISK, RESTART_ACTOR -> "{ at = 2s, %s = node-1 }";
          case ROLL -> "{ at = 2s, %s = { batch = 1, every = 2s }, for = 1s }";
          case PARTITION, DROP, REFUSE -> "{ at = 2s, %s = { from = all, to = node-1 }, for = 7s }";
          case SLOW -> "{ at = 2s, %s = { from = all, to = node-1, latency = 80ms }, for = 7s }";
          case RESET_ONCE -> "{ at = 2s, %s = { from = all, to = all } }";
          case JUMP -> "{ at = 2s, %s = node-1, by = -30s }";
          case DRIFT -> "{ at = 2s, %s = node-1, rate = 1.05, for = 3s }";
          case DISK_SLOW -> "{ at = 2s, %s = node-1, latency = 200ms, for = 3s }";
          case BIT_ROT -> "{ at = 2s, %s = node-1 }, { at = 3s, kill = node-1, for = 1s }";
          case OLD_DISK -> "{ at = 1s, backup-disk = node-1 }, { at = 3s, %s = node-1, for = 1s }";
          case RECONFIGURE ->
              "{ at = 2s, %s = node-1, settings { troupe.journal.reserve = 0 }, for = 1s }";
          case OUTAGE -> "{ at = 2s, %s = 3d, for = 1s }";
          case IDLE -> "{ at = 2s, %s = clients, for = 3s }";
        };
    return text.formatted(fault.key());
  }
}
