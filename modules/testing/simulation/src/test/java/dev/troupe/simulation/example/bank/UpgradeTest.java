package dev.troupe.simulation.example.bank;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.Orchestrator;
import dev.troupe.simulation.Outages;
import dev.troupe.simulation.Release;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Old and new classes in one run. Each old build is the bank with one name changed. */
@Tag("slow")
class UpgradeTest {

  private static final Path SOURCE = Path.of("src/test/java/dev/troupe/simulation/example/bank");

  @TempDir private Path oldBuild;

  private void upgrade(long seed) {
    var old = Release.load("1.0.0", oldBuild, Bank.class.getName(), "guardian");
    var next = Release.of("2.0.0", node -> Bank.guardian());
    var world =
        Simulation.seeded(seed)
            .nodes(3, old)
            .client("shop", next.withSettings("pekko.cluster.roles = []"))
            .config(Bank.SETTINGS);
    try (var sim = world.start()) {
      sim.eventually(ofMinutes(1), "a cluster forms", sim.cluster()::isWhole);
      var outages = Outages.measure(sim, ofSeconds(1), List.of("a1", "a2", "a3"), Bank::deposit);
      sim.runFor(ofSeconds(10));
      Orchestrator.of(sim).updateInPlace(next).awaitCompletion(ofMinutes(5));
      sim.runFor(ofSeconds(20));
      assertThat(outages.longest().duration()).isLessThan(ofSeconds(15));
    }
  }

  private void buildOld(String newName, String oldName) throws IOException {
    String source = Files.readString(SOURCE.resolve("Bank.java")).replace(newName, oldName);
    Path file = Files.writeString(oldBuild.resolve("Bank.java"), source);
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    String[] arguments = {"-proc:none", "-cp", classPath, "-d", "" + oldBuild, "" + file};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }

  @Test
  void renamedPrivateClassIsCompatible() throws IOException {
    buildOld("Account", "Wallet");
    upgrade(1);
  }

  @Test
  void replyOfAnOldNodeIsReadWithTheReceiversClasses() throws IOException {
    buildOld("Account", "Wallet");
    var client = Release.of("2.0.0", node -> Bank.guardian());
    var world =
        Simulation.seeded(1)
            .nodes(1, Release.load("1.0.0", oldBuild, Bank.class.getName(), "guardian"))
            .client("shop", client.withSettings("pekko.cluster.roles = []"))
            .config(Bank.SETTINGS);
    try (var sim = world.start()) {
      sim.eventually(ofMinutes(1), "a cluster forms", sim.cluster()::isWhole);
      sim.runFor(ofSeconds(10));
      var replies = new ArrayList<Bank.Balance>();
      sim.node("shop").call("deposit", it -> Bank.deposit(it, "a1").thenAccept(replies::add));
      sim.runFor(ofSeconds(3));
      assertThat(replies).containsExactly(new Bank.Balance(1));
    }
  }

  @Test
  void renamedMessageFailsOnAnOldNode() throws IOException {
    buildOld("Deposit", "PayIn");
    assertThatThrownBy(() -> upgrade(1))
        .hasMessageContainingAll("cannot be deserialized on n", "Bank$Deposit");
  }

  @Test
  void renamedEventFailsTheRecoveryOnANewNode() throws IOException {
    buildOld("Credited", "PaidIn");
    assertThatThrownBy(() -> upgrade(1)).hasMessageContainingAll("recovery", "Bank$PaidIn");
  }

  @Test
  void missingGuardianIsRejected() {
    assertThatThrownBy(() -> Release.load("1", oldBuild, Bank.class.getName(), "guardian"))
        .hasMessageContainingAll("has no 'static Behavior<?> guardian()'", "ClassNotFound");
  }
}
