package dev.troupe.transactions.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.EnvironmentFault;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.UserCode;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.twophase.TwoPhase.Aborted;
import dev.troupe.transactions.twophase.TwoPhase.Committed;
import dev.troupe.transactions.twophase.TwoPhase.End;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transactions over two external databases, while nodes crash and the databases fail or hang. */
class ResourceTest {

  /** A database that outlives its node. A transaction inserts the row that its order names. */
  private static final class Database implements Resource {
    final Map<String, String> prepared = new TreeMap<>();
    final Set<String> rows = new TreeSet<>();
    final String rejectedSuffix;
    UserCode code;
    final CompletableFuture<Boolean> gate = new CompletableFuture<>();
    int rollbacks;
    boolean isDown;

    Database(String rejectedSuffix) {
      this.rejectedSuffix = rejectedSuffix;
    }

    @Override
    public CompletionStage<Vote> prepare(String branch, List<String> keys, String row) {
      if (row.equals("slow")) {
        gate.join();
      }
      return call(
          () -> {
            if (row.endsWith(rejectedSuffix)) {
              return new Abort("a constraint is violated");
            }
            prepared.put(branch, row);
            return new Commit();
          });
    }

    @Override
    public CompletionStage<?> commit(String branch) {
      if (isDown) {
        return CompletableFuture.failedStage(new IOException("the connection is lost"));
      }
      return call(() -> prepared.containsKey(branch) && rows.add(prepared.remove(branch)));
    }

    @Override
    public CompletionStage<?> rollback(String branch) {
      rollbacks++;
      return call(() -> prepared.remove(branch));
    }

    private <T> CompletionStage<T> call(Supplier<T> statement) {
      return code.callAsync(() -> CompletableFuture.completedFuture(statement.get()));
    }
  }

  private final Map<String, Database> databases =
      Map.of("n1", new Database("3"), "n2", new Database("7"), "n3", new Database("-"));
  private final Map<String, End> outcomes = new TreeMap<>();
  private TwoPhase coordinator;

  private Behavior<Void> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          Database database = databases.get(node.id().name());
          database.code = UserCode.of(node);
          var started = TwoPhase.start(context, node, database);
          coordinator = node.id().name().equals("n3") ? started : coordinator;
          return Behaviors.empty();
        });
  }

  @Tag("slow")
  @SimulationTest(
      seeds = 5,
      mustReach = {
        "resource-failed",
        "transaction-in-doubt",
        "transaction-committed",
        "transaction-aborted"
      })
  void bothDatabasesCommitOrNeitherAndNothingStaysPrepared(long seed) {
    var world =
        Simulation.seeded(seed)
            .config(
                """
        troupe.replicated-log.voters = [n1, n2, n3]
        troupe.two-phase { timeout = 1s, in-doubt-after = 2s, snapshot-every = 10 }
        troupe.calls.abandon-after = 1s
        """);
    try (var sim = world.nodes(3, this::node).start().runFor(Duration.ofSeconds(1))) {
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.POWER_CUT, Fault.TORN_WRITE, Fault.HELD_LINK)
              .until(Duration.ofSeconds(15)),
          EnumSet.of(EnvironmentFault.CALLBACK_THROWS, EnvironmentFault.CALLBACK_HANGS));
      for (int i = 0; i < 80; i++) {
        String row = "row" + i;
        var orders = List.of(order("n1", row), order("n2", row));
        sim.node("n3")
            .call(
                "run",
                system -> coordinator.run(row, orders).thenAccept(end -> outcomes.put(row, end)));
        sim.runFor(Duration.ofMillis(200));
      }
      sim.runUntilFaultsEnd().runFor(Duration.ofSeconds(10));

      Set<String> rows = databases.get("n1").rows;
      assertThat(databases.get("n2").rows).isEqualTo(rows).noneMatch(row -> row.matches(".*[37]"));
      assertThat(databases.values()).allMatch(database -> database.prepared.isEmpty());
      outcomes.forEach(
          (row, end) ->
              assertThat(rows.contains(row) ? end instanceof Aborted : end instanceof Committed)
                  .as("%s is misreported as %s", row, end)
                  .isFalse());
    }
  }

  @Test
  void prepareThatBlocksDelaysNoOtherBranchAndIsRolledBackAfterItsLateSuccess() {
    var world = Simulation.seeded(1).config("troupe.replicated-log.voters = [n1, n2, n3]");
    Database database = databases.get("n1");
    try (var sim = world.nodes(3, this::node).start().runFor(Duration.ofSeconds(3))) {
      for (String row : List.of("slow", "tea")) {
        sim.node("n3")
            .call(
                "run",
                system ->
                    coordinator
                        .run(row, List.of(order("n1", row)))
                        .thenAccept(end -> outcomes.put(row, end)));
      }
      sim.runFor(Duration.ofSeconds(40));
      assertThat(outcomes.get("slow")).isInstanceOf(Aborted.class);
      assertThat(database.rows).containsExactly("tea");
      assertThat(database.rollbacks).isZero();

      sim.node("n1").call("open", system -> database.gate.complete(true));
      sim.runFor(Duration.ofSeconds(1));
      assertThat(database.prepared).isEmpty();
      assertThat(database.rollbacks).isOne();
    }
  }

  @Test
  void failedCommitIsRetriedUntilTheDatabaseIsBack() {
    var world = Simulation.seeded(1).config("troupe.replicated-log.voters = [n1, n2, n3]");
    Database database = databases.get("n1");
    database.isDown = true;
    try (var sim = world.nodes(3, this::node).start().runFor(Duration.ofSeconds(3))) {
      sim.node("n3").call("run", system -> coordinator.run("tea", List.of(order("n1", "tea"))));
      sim.runFor(Duration.ofSeconds(1));
      assertThat(database.prepared).containsValue("tea");

      database.isDown = false;
      sim.eventually(Duration.ofSeconds(30), "the commit", () -> database.rows.contains("tea"));
    }
  }

  private static Order order(String node, String row) {
    return new Order(new NodeId(node), List.of(row), row);
  }
}
