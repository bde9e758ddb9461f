package dev.troupe.harness.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptWriterTest {

  @TempDir Path folder;

  @Test
  void writtenScriptParsesToAnEqualOne() throws Exception {
    assertReadAgain(good());
  }

  @Test
  void everyKindOfFaultSurvives() throws Exception {
    var one = new Target.Node(1);
    var leader = new Target.Role("leader");
    var both = new Target.Several(List.of(one, leader));
    var some = Optional.of(Duration.ofMillis(1234));
    assertReadAgain(
        good()
            .withFaults(
                List.of(
                    new Fault(
                        new Fault.At(Duration.ZERO),
                        new Fault.OnNodes(one, ProcessFault.PAUSE),
                        some,
                        0),
                    new Fault(
                        new Fault.When("batch-half-sent", 3),
                        new Fault.OnNodes(leader, ProcessFault.CRASH),
                        some,
                        0),
                    new Fault(
                        new Fault.At(Duration.ZERO),
                        new Fault.OnNodes(both, ProcessFault.CRASH),
                        some,
                        0),
                    new Fault(
                        new Fault.At(Duration.ofSeconds(1)),
                        new Fault.Roll(25, Duration.ofMillis(1_500)),
                        some,
                        0),
                    jump(both, Duration.ofSeconds(-30)),
                    jump(leader, Duration.ofMillis(-1_500)),
                    jump(one, Duration.ofNanos(7)),
                    new Fault(
                        new Fault.At(Duration.ZERO),
                        new Fault.OnNodes(leader, new ClockDrift(1.05)),
                        some,
                        0),
                    new Fault(
                        new Fault.At(Duration.ZERO),
                        new Fault.OnNodes(both, new ClockDrift(2)),
                        some,
                        0),
                    new Fault(
                        new Fault.At(Duration.ZERO),
                        new Fault.OnNodes(both, ProcessFault.POWER_CUT),
                        some,
                        0),
                    new Fault(
                        new Fault.At(Duration.ZERO),
                        new Fault.OnNodes(both, ProcessFault.LEAVE),
                        Optional.empty(),
                        0),
                    disk(DiskCondition.FULL),
                    disk(DiskCondition.FAILING),
                    disk(DiskCondition.slow(Duration.ofMillis(200))),
                    link(new LinkRule.Stall(), some),
                    link(new LinkRule.Drop(), some),
                    link(new LinkRule.Refuse(), Optional.of(Duration.ofHours(1))),
                    link(
                        new LinkRule.Slow(Duration.ofNanos(1_500), Duration.ofNanos(7)),
                        Optional.of(Duration.ofNanos(1_000_001))),
                    link(new LinkRule.Reset(), Optional.empty()))));
  }

  @Test
  void environmentFaultsAreWrittenAsTheyWereRead() throws Exception {
    List<String> faults =
        List.of(
            "{ at = 1s, bit-rot = node-1 }",
            "{ at = 2s, backup-disk = all }",
            "{ at = 3s, empty-disk = leader, for = 1s }",
            "{ at = 4s, old-disk = [node-1, node-2], for = 1s }",
            "{ at = 5s, reconfigure = all, settings = { troupe.journal.reserve = \"1MiB\" }, for = 1s }",
            "{ at = 6s, jump = node-1, by = -365d }",
            "{ at = 7s, outage = 3d, for = 1s }",
            "{ at = 8s, idle = clients, for = 1h }",
            "{ at = 9s, callback-throws = node-1, for = 90s }",
            "{ at = 10s, restart-actor = node-1 }");
    Path file = folder.resolve("environment.conf");
    Files.writeString(
        file,
        Overrides.apply(BadScripts.GOOD, "faults = [%s]".formatted(String.join(",", faults))));
    Script script = new ScriptParser(ScriptParserTest.words()).parse(file);
    assertThat(ScriptWriter.text(script)).contains(faults);
  }

  @Test
  void wordsThatNeedQuotesSurvive() throws Exception {
    assertReadAgain(
        good().told("He said \"no\": { it is = ${not} a \\ field } # nor a remark, ¡ü!"));
  }

  @Test
  void clientsThatAskOnlySometimesSurvive() throws Exception {
    var workload = good().workload();
    assertReadAgain(
        good().withNodes(5).withWorkload(workload.with("turns", List.of(3, 17)).with("batch", 2)));
    assertReadAgain(good().withWorkload(workload.with("turns", List.of())).withFaults(List.of()));
  }

  private static Fault jump(Target target, Duration by) {
    return new Fault(
        new Fault.At(Duration.ZERO),
        new Fault.OnNodes(target, new ClockJump(by)),
        Optional.empty(),
        0);
  }

  private static Fault disk(DiskCondition condition) {
    return new Fault(
        new Fault.At(Duration.ZERO),
        new Fault.OnNodes(new Target.Node(1), condition),
        Optional.of(Duration.ofSeconds(3)),
        0);
  }

  private static Fault link(LinkRule rule, Optional<Duration> lasts) {
    var ends = new Fault.Link(new Target.Role("all"), new Target.Role("ledger"), rule);
    return new Fault(new Fault.At(Duration.ofSeconds(2)), ends, lasts, 0);
  }

  private Script good() throws Exception {
    Path file = folder.resolve("good.conf");
    Files.writeString(file, BadScripts.GOOD);
    return new ScriptParser(ScriptParserTest.words()).parse(file);
  }

  private void assertReadAgain(Script script) {
    Path file = folder.resolve("written.conf");
    Script written = ScriptWriter.write(script, file);
    assertThat(written.source()).isEqualTo(file);
    Script read = new ScriptParser(ScriptParserTest.words()).parse(file);
    assertThat(anywhere(read)).isEqualTo(anywhere(written));
  }

  /** The lines are those of the new file. */
  private static Script anywhere(Script script) {
    return script.withFaults(
        script.faults().stream()
            .map(fault -> new Fault(fault.trigger(), fault.action(), fault.lasts(), 0))
            .toList());
  }
}
