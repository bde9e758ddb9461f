package dev.troupe.consensus.extension;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.RecordMachine.Command;
import dev.troupe.consensus.extension.RecordMachine.Result;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class MachineCommitCostTest {
  private static final int COMMITS = 100;

  record Count(int value) {}

  record Add(int amount) implements Command<Count, Integer> {
    @Override
    public Result<Count, Integer> applyTo(Count count) {
      return new Result<>(new Count(count.value() + amount), count.value() + amount);
    }
  }

  /** A later release, whose command has another field. */
  interface Next {
    record Add(int amount, int times) implements Command<Count, Integer> {
      @Override
      public Result<Count, Integer> applyTo(Count count) {
        int value = count.value() + amount * times;
        return new Result<>(new Count(value), value);
      }
    }
  }

  private final Map<String, Class<? extends Command<Count, Integer>>> releases = new TreeMap<>();
  private final Map<String, RecordMachine<Count>> machines = new TreeMap<>();

  private Simulation start() {
    return Simulation.seeded(1)
        .config("troupe.voters = [n1, n2, n3]")
        .disks(DiskSettings.INSTANT.withForce(Latency.fixed(ofMillis(1))))
        .links(LinkSettings.LOCAL_NETWORK.withLatency(Latency.fixed(ofNanos(10_000))))
        .nodes(
            3,
            node ->
                Behaviors.setup(
                    context -> {
                      String name = node.id().name();
                      var command = releases.getOrDefault(name, Add.class);
                      var consensus = Consensus.get(context.getSystem());
                      machines.put(name, consensus.stateMachine("count", new Count(0), command));
                      return Behaviors.empty();
                    }))
        .start()
        .runFor(ofSeconds(4));
  }

  private static String leader(Simulation sim) {
    var elections = sim.events().stream().filter(it -> it.what().equals("leader-elected"));
    return elections.toList().getLast().node();
  }

  private CompletableFuture<Integer> submit(
      Simulation sim, String node, Command<Count, Integer> command) {
    var reply = new CompletableFuture<Integer>();
    sim.node(node)
        .call("submit", system -> machines.get(node).submit(command).thenAccept(reply::complete));
    return reply;
  }

  @Test
  void commitCostsLittleMoreThanOneRoundTrip() {
    try (var sim = start()) {
      var messages = new AtomicInteger();
      sim.trace().listen(it -> messages.addAndGet(it.kind().equals("arrived") ? 1 : 0));
      for (int i = 0; i < COMMITS; i++) {
        sim.eventually(ofSeconds(1), "a reply", submit(sim, leader(sim), new Add(1))::isDone);
      }
      assertThat(messages.doubleValue() / COMMITS).isBetween(2.0, 2.4);
    }
  }

  @Test
  void commandThatOnlyAFollowerCanRunWaitsForNoHeartbeat() {
    try (var sim = start()) {
      var upgraded = sim.node(leader(sim).equals("n1") ? "n2" : "n1");
      releases.put(upgraded.id().name(), Next.Add.class);
      upgraded.kill();
      upgraded.restart();
      sim.runFor(ofSeconds(2));
      var first = submit(sim, upgraded.id().name(), new Next.Add(0, 2));
      sim.eventually(ofSeconds(1), "the session is open", first::isDone);
      sim.runFor(ofSeconds(3));

      for (int i = 1; i <= 5; i++) {
        sim.eventually(ofSeconds(1), "a reply", submit(sim, leader(sim), new Add(1))::isDone);
        var reply = submit(sim, upgraded.id().name(), new Next.Add(1, 2));
        sim.runFor(ofMillis(3));
        assertThat(reply).isCompletedWithValue(3 * i);
      }
    }
  }
}
