package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.harness.world.WorldException;
import dev.troupe.scenarios.stage.Stage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a user's workload can rely on in the simulation and on real JVMs alike. */
abstract class BothWorlds {
  static final String HOLDS = "the application holds";

  @TempDir Path folder;

  abstract Stage stage();

  String run(Class<?> workload, String script) {
    return Runs.summary(stage(), folder, workload, script);
  }

  @Test
  void ownTraceEventTriggersAFaultThatBreaksAnExpectation() {
    String script =
        """
        faults  = [ { when = counted, nth = 10, kill = there, for = 1s } ]
        expect  = [ nothing-lost, nothing-invented ]
        reached = [ counted ]
        """;

    assertThat(run(Tally.class, script))
        .contains("✗ nothing-lost", "were added, but the nodes count", "✓ nothing-invented")
        .contains("kill there for 1s when counted", "the application is broken");
  }

  @Test
  void exceptionThatStopsAnActorIsReportedWithItsLine() {
    assertThat(run(Tally.class, "settings.tally.mistake = actor, expect = [nothing-invented]"))
        .containsPattern("✗ no-exceptions .*in the actor, at com.example.Tally.*Tally.java:\\d+")
        .contains("the application is broken");
  }

  @Test
  void exceptionOfALibraryThatStopsAnActorIsReportedWithTheCallersLine() {
    assertThat(run(Tally.class, "settings.tally.mistake = library, expect = [nothing-invented]"))
        .containsPattern("✗ no-exceptions .{0,200}no-such-setting.*Tally.java:\\d+");
  }

  /** Pekko wraps it in the exception of a journal failure, which this actor's parent may handle. */
  @ParameterizedTest
  @CsvSource({
    "recovery, cannot continue this book",
    "replay, cannot continue this book.*Diary.java:",
    "sql, cannot continue this book",
    "stackless, cannot continue this book",
    "backoff-replay, cannot continue this book.*Diary.java:",
    "classic-replay, cannot continue this book",
    "no-case, No match found"
  })
  void exceptionOfTheUsersCodeDuringARecoveryBreaksTheRun(String mistake, String cause) {
    String script =
        "faults = [ { when = stored, nth = 30, kill = there, for = 1s } ], duration = 25s\n";

    assertThat(run(Diary.class, script + "settings.diary.mistake = " + mistake))
        .containsPattern("✗ no-exceptions .*" + cause);
  }

  @Test
  void exceptionOfAJournalsEventAdapterBreaksTheRun() {
    String script =
        """
        faults = [ { when = stored, nth = 30, kill = there, for = 1s } ]
        duration = 25s
        settings.diary.mistake = adapter
        settings.troupe.cluster-journal {
          event-adapters.old = "com.example.Diary$Upcaster"
          event-adapter-bindings { "com.example.Diary$Stored" = old }
        }
        """;

    assertThat(run(Diary.class, script)).containsPattern("✗ no-exceptions .*cannot upcast");
  }

  /** Each node writes under the same persistence id. */
  @ParameterizedTest
  @ValueSource(strings = {"duration = 8s", "faults = [ { at = 8s, pause = node-3, for = 1s } ]"})
  void journalFailureBeforeAnyFaultBreaksTheRun(String script) {
    assertThat(run(Diary.class, script + ", settings.diary.mistake = same-id"))
        .containsPattern("✗ no-exceptions .*without any fault.*another actor");
  }

  /** A shard no longer watches its entities while it moves to another node. */
  @Test
  void journalFailureMayStopAnEntityWhoseShardIsMoving() {
    String script =
        """
        faults = [ { at = 2s, disk-slow = all, latency = 12s, for = 20s }, { at = 4s, leave = node-2 } ]
        duration = 25s
        settings.diary.mistake = sharded
        """;

    assertThat(run(Diary.class, script))
        .contains(HOLDS)
        .containsPattern("Failures of the journal.*: \\d+");
  }

  @Test
  void messageWithoutASerializerBreaksTheRun() {
    assertThat(run(Tally.class, "settings.tally.mistake = serializer, expect = [nothing-lost]"))
        .containsPattern("✗ no-exceptions .*Add");
  }

  @ParameterizedTest
  @CsvSource({
    "event, No configured serialization-bindings for class .com.example.Diary.WithoutSerializer",
    "classic-event, Diary.WithoutSerializer",
    "snapshot, Diary.Pages",
    "watch, DeathPactException"
  })
  void failureWithoutALineOfTheUsersCodeBreaksTheRun(String mistake, String cause) {
    assertThat(run(Diary.class, "duration = 8s, settings.diary.mistake = " + mistake))
        .containsPattern("✗ no-exceptions .*" + cause);
  }

  @ParameterizedTest
  @CsvSource({
    "singleton, ✗ no-exceptions .*JournalFailureException.*restartWithBackoff",
    "singleton-parent, ✗ no-exceptions .*shelf.*JournalFailureException.*restartWithBackoff",
    "parent, ✗ no-exceptions .*shelf.*JournalFailureException.*restartWithBackoff",
    "classic, ✗ no-exceptions .*book.*JournalFailureException.*BackoffSupervisor",
    "backoff, " + HOLDS,
    "watched-parent, " + HOLDS,
    "none, " + HOLDS
  })
  void journalFailureBreaksTheRunUnlessTheParentStartsTheActorAgain(
      String mistake, String verdict) {
    String script =
        """
        faults = [ { when = stored, nth = 60, pause = [node-2, node-3], for = 14s } ]
        settings.diary.mistake = %s
        """
            .formatted(mistake);

    assertThat(run(Diary.class, script)).containsPattern(verdict);
  }

  @ParameterizedTest
  @CsvSource({"exit, exited", "terminate, ended its actor system"})
  void nodeThatEndsWithoutAFaultThatExplainsItBreaksTheRun(String mistake, String text) {
    String script =
        """
        faults = [ { at = 0s, pause = all, for = 100ms } ]
        expect = [ nothing-invented ]
        """;

    assertThat(run(Tally.class, script + "settings.tally.mistake = " + mistake))
        .containsPattern("✗ no-exceptions .*node-\\d " + text);
  }

  @Test
  void nodeThatLeavesOrIsDownedAfterAPartitionDoesNotBreakTheRun() {
    String script =
        """
        faults = [
          { at = 1s, leave = node-2 }
          { at = 20s, partition = { between = node-3, and = all }, for = 25s }
        ]
        settings.pekko.cluster.split-brain-resolver.stable-after = 5s
        expect = [ nothing-invented ]
        reached = [ shutdown-began ]
        """;

    assertThat(run(Tally.class, script)).contains(HOLDS);
  }

  @Test
  void jobOfAKilledNodeIsRepeatedBeforeTheLastAudit() {
    String script = "faults = [ { when = charged, nth = 5, kill = there, for = 1s } ]\n";

    assertThat(run(Charges.class, script + "settings.charges.mistake = new-key"))
        .containsPattern("✗ charged-once .*charged twice");
  }

  @ParameterizedTest
  @CsvSource({
    "locked, '\\? application-recovers .*sent again.*place.*a payment is in progress'",
    "none, '(?s)were sent again and answered: [1-9].*" + HOLDS + "'"
  })
  void entityThatACrashInterruptedMustAnswerAlthoughNoOtherTurnUsesIt(
      String mistake, String verdict) {
    assertThat(run(Orders.class, Orders.SCRIPT + mistake)).containsPattern(verdict);
  }

  @Test
  void exceptionThatASupervisorHandlesIsNoFailure() {
    assertThat(run(Tally.class, "settings.tally.mistake = supervised, expect = [nothing-lost]"))
        .contains(HOLDS);
  }

  @Test
  void exceptionInTheStartIsReportedWithItsLine() {
    assertThatThrownBy(() -> run(Tally.class, "settings.tally.mistake = start"))
        .isInstanceOf(WorldException.class)
        .hasMessageContainingAll("in the start", "Tally.java:");
  }

  @Test
  void nodeThatIsCutOffAcceptsWritesToItsOwnReplica() {
    String script =
        """
        faults = [ { at = 2s, partition = { between = node-1, and = all }, for = 8s } ]
        expect = [ cut-off-node-writes, linearizable ]
        """;

    assertThat(run(Notes.class, script)).contains("✓ cut-off-node-writes", "✗ linearizable");
  }

  @Test
  void copiesOfSettingsFollowTheNodesNamesAndAReconfiguration() {
    String script =
        """
        faults = [ { at = 1s, reconfigure = node-2, settings.notes.greeting = ahoy, for = 1s } ]
        expect = [ named-like-the-script ]
        """;

    assertThat(run(Notes.class, script)).contains("3 checks passed", HOLDS);
  }

  @Test
  void applicationThatLoadsItsSettingsAgainGetsThoseOfTheScript() {
    assertThat(run(Reloading.class, "settings.reloading.greeting = ahoy"))
        .contains("3 checks passed", HOLDS);
  }

  @Test
  void faultsOfDisksClocksAndLinksAreInjected() {
    String script =
        """
        faults = [
          { at = 1s, backup-disk = node-1 }
          { at = 1s, disk-slow = node-2, latency = 50ms, for = 1s }
          { at = 1s, slow = { from = all, to = node-3, latency = 20ms }, for = 1s }
          { at = 2s, disk-full = node-3, for = 1s }
          { at = 2s, jump = node-1, by = 100ms }
          { at = 2s, drift = node-3, rate = 1.05, for = 1s }
          { at = 3s, pause = node-1, for = 1s }
          { at = 4s, old-disk = node-1, for = 1s }
          { at = 6s, reconfigure = node-2, settings.notes.greeting = ahoy, for = 1s }
          { at = 8s, power-cut = node-3, for = 1s }
        ]
        expect = [ named-like-the-script ]
        """;

    assertThat(run(Notes.class, script)).contains(HOLDS);
  }
}
