package dev.troupe.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.troupe.cli.ArchitectureTest.TROUPE;
import static dev.troupe.cli.ArchitectureTest.calls;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** Checks that pattern code calls nothing that would make two runs of one seed differ. */
class DeterminismRulesTest {

  /**
   * The packages in which clocks, randomness, threads or unordered collections would break replay.
   */
  private static final String[] DETERMINISTIC = {
    "dev.troupe.log..",
    "dev.troupe.time..",
    "dev.troupe.text..",
    "dev.troupe.checkers..",
    "dev.troupe.scenarios.*.checkers..",
    "dev.troupe.scenarios.timeline..",
    "dev.troupe.pekko..",
    "dev.troupe.core..",
    "dev.troupe.journal..",
    "dev.troupe.membership..",
    "dev.troupe.consensus..",
    "dev.troupe.coordination..",
    "dev.troupe.clusterjournal..",
    "dev.troupe.resilience..",
    "dev.troupe.transactions..",
    "dev.troupe.replication..",
    "dev.troupe.demos.invoicing..",
    "dev.troupe.node.registers.."
  };

  @Test
  void patternCodeUsesNoAmbientTime() {
    forbidden(
        "ambient time",
        calls("java.lang.System", "nanoTime", "currentTimeMillis"),
        calls("java.time.Instant", "now"),
        calls("java.time.LocalDateTime", "now"),
        calls("java.time.Clock", "system.*"));
  }

  @Test
  void patternCodeHasNoRandomnessOfItsOwn() {
    forbidden(
        "ambient randomness",
        calls("java.util.Random", "<init>"),
        calls("java.util.SplittableRandom", "<init>"),
        calls("java.security.SecureRandom", "<init>"),
        calls("java.lang.Math", "random"),
        calls("java.util.concurrent.ThreadLocalRandom", "current"),
        calls("java.util.UUID", "randomUUID"),
        calls("java.lang.System", "identityHashCode"));
  }

  @Test
  void patternCodeStartsNoThreads() {
    forbidden(
        "own threads",
        calls("java.lang.Thread", "<init>|start|sleep|ofVirtual|ofPlatform|startVirtualThread"),
        calls(Executors.class.getName(), ".*"),
        calls(CompletableFuture.class.getName(), ".*Async|delayedExecutor|orTimeout"),
        calls("java.util.Timer", "<init>"),
        calls("java.util.Collection", "parallelStream"));
  }

  @Test
  void patternCodeUsesNoUnorderedCollections() {
    forbidden(
        "collections whose order differs from run to run",
        calls("java.util.HashMap", "<init>"),
        calls("java.util.HashSet", "<init>"),
        calls("java.util.concurrent.ConcurrentHashMap", "<init>"),
        calls("java.util.Set", "of|copyOf"),
        calls("java.util.Map", "of|copyOf|ofEntries"),
        calls("java.util.stream.Collectors", "toSet|toUnmodifiableSet|toMap|groupingBy"));
  }

  /** Checks that the rules above detect violations: this class breaks each of them. */
  @Test
  void rulesCanFail() {
    var offender = new ClassFileImporter().importClasses(Offender.class);
    for (var call :
        List.of(
            calls("java.lang.System", "nanoTime"),
            calls("java.util.Random", "<init>"),
            calls("java.lang.Thread", "<init>|start"),
            calls("java.util.Set", "of|copyOf"))) {
      assertThat(noClasses().should().accessTargetWhere(call).evaluate(offender).hasViolation())
          .as(call.getDescription())
          .isTrue();
    }
  }

  static final class Offender {
    Object offend() {
      java.util.function.LongSupplier clock = System::nanoTime;
      new Thread(() -> {}).setName(String.valueOf(clock.getAsLong()));
      return java.util.Set.of(new java.util.Random(), 1);
    }
  }

  @SafeVarargs
  private static void forbidden(String what, DescribedPredicate<JavaAccess<?>>... calls) {
    for (var call : calls) {
      noClasses()
          .that()
          .resideInAnyPackage(DETERMINISTIC)
          .and()
          .resideOutsideOfPackages(
              "dev.troupe.core.live..",
              "dev.troupe.membership.live..") // the real clocks behind the ports
          .and()
          .doNotHaveFullyQualifiedName(
              "dev.troupe.journal.LogJournal") // the default, unless a JournalStorageSetup supplies
          // another
          .and()
          // An offline tool, which seeds the offsets of imported events.
          .doNotHaveFullyQualifiedName("dev.troupe.journal.tools.JournalImport")
          .and()
          .doNotHaveFullyQualifiedName("dev.troupe.journal.StateLog") // when a state was written
          .should()
          .accessTargetWhere(call)
          .because(what + " makes two runs of one seed differ")
          .check(TROUPE);
    }
  }
}
