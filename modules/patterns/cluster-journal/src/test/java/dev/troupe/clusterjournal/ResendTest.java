package dev.troupe.clusterjournal;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.client.GroupClient;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.Bytes;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Latency;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.junit.jupiter.api.Tag;

/** The journal's client resends a write that was lost, but not one that is slow. */
@Tag("slow")
@Tag("sweep")
class ResendTest {
  private int attempts;

  private static ActorRef<GroupClient.Message> startClient(ActorSystem<?> system) {
    var runtime = JournalRuntime.in(system);
    var settings = ClusterJournalSettings.from(system.settings().config());
    var client = GroupClient.create(runtime.node(), settings, runtime.placement(), 0);
    return system.systemActorOf(client, "counted-client", Props.empty());
  }

  private Bytes attempt() {
    attempts++;
    byte[] change = Journal.CODEC.bytes(Journal.AdvancePosition.NO_OP);
    return new Bytes(Journal.CODEC.bytes(new Journal.Changes(List.of(change))));
  }

  private CompletableFuture<Object> write(ActorRef<GroupClient.Message> client) {
    attempts = 0;
    var reply = new CompletableFuture<>();
    client.tell(new GroupClient.Ask(GroupClient.Ask.CHANGE, this::attempt, reply));
    return reply;
  }

  private int attemptsAfter(long seed, Consumer<Simulation> fault) {
    try (var sim = SimulatedJournal.builder(seed, 0, node -> {}).start()) {
      var journal = new SimulatedJournal(sim);
      journal.awaitHealth(1, ofSeconds(60));
      var client = journal.await("app", it -> CompletableFuture.completedStage(startClient(it)));
      journal.await("app", it -> write(client));
      sim.runFor(ofSeconds(5));
      fault.accept(sim);
      journal.await("app", it -> write(client));
      return attempts;
    }
  }

  @SimulationTest(seeds = 2)
  void slowWriteIsSentOnce(long seed) {
    var slow = DiskSettings.SOLID_STATE.withForce(Latency.fixed(ofSeconds(3)));
    assertThat(attemptsAfter(seed, sim -> sim.nodes().forEach(it -> it.disk().settings(slow))))
        .isOne();
  }

  @SimulationTest(seeds = 2)
  void lostWriteIsSentAgain(long seed) {
    assertThat(attemptsAfter(seed, sim -> isolateClient(sim, 500))).isEqualTo(2);
  }

  @SimulationTest(seeds = 2)
  void lossThatShowsOnlyAfterTheRetryIntervalIsRepaired(long seed) {
    assertThat(attemptsAfter(seed, sim -> isolateClient(sim, 2_500))).isEqualTo(2);
  }

  private static void isolateClient(Simulation sim, int millis) {
    sim.after(ofMillis(millis), new SimulatedJournal(sim).isolate(sim.node("app"))::heal);
  }
}
