package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.SwarmEntity.Command;
import dev.troupe.clusterjournal.SwarmEntity.Delete;
import dev.troupe.clusterjournal.SwarmEntity.Stop;
import dev.troupe.clusterjournal.SwarmEntity.Write;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.network.Cut;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Actors that stop, restart or are replaced with requests in flight, and requests that are large.
 */
@SuppressWarnings("deprecation") // the released entry points must keep working
@Tag("slow")
class ActorLifecycleTest implements SwarmEntity.Listener {

  private static final Duration SECOND = Duration.ofSeconds(1);

  private final List<String> violations = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();
  private final EntityModel cart = new EntityModel("cart", violations::add);
  private final EntityModel other = new EntityModel("other", violations::add);
  private Simulation sim;
  private SimulatedJournal journal;
  private SimulatedNode app;
  private int counter;

  @BeforeEach
  void start() {
    start("");
  }

  private void start(String settings) {
    sim = SimulatedJournal.builder(1, 0, node -> {}).config(settings).start();
    app = sim.node("app");
    journal = new SimulatedJournal(sim);
    journal.awaitHealth(1, Duration.ofMinutes(1));
  }

  @AfterEach
  void stop() {
    sim.close();
    assertThat(violations).isEmpty();
  }

  @Override
  public void reached(String what) {
    sim.reached(what);
  }

  @Override
  public void failed(EntityModel.Incarnation incarnation, Throwable cause) {
    failures.add(cause);
  }

  @Override
  public void restarted(EntityModel.Incarnation incarnation) {}

  @Override
  public void stopped() {}

  private ActorRef spawn(SimulatedNode node, EntityModel model) {
    var props = Props.create(SwarmEntity.class, () -> new SwarmEntity(model, model.start(), this));
    String name = "actor-" + ++counter;
    ActorRef actor =
        journal.await(
            node.id().name(),
            system ->
                CompletableFuture.completedStage(
                    ((ExtendedActorSystem) system.classicSystem()).systemActorOf(props, name)));
    sim.runFor(Duration.ofMillis(100));
    return actor;
  }

  private void tell(SimulatedNode node, ActorRef actor, Command... commands) {
    node.call("tell", system -> List.of(commands).forEach(it -> actor.tell(it, null)));
  }

  private Write write(int events) {
    return new Write(Stream.generate(() -> "e" + ++counter).limit(events).toList(), false, "tag");
  }

  @Test
  void retriedDeletionOfEverythingSparesTheEventWrittenAfterIt() {
    ActorRef first = spawn(app, other);
    ActorRef second = spawn(app, cart);
    tell(app, second, write(1));
    sim.runFor(SECOND);
    // Both requests wait behind the other actor's write, and go in one batch whose reply is lost.
    Cut cut = sim.network().cut(journal.leader().id(), app.id());
    tell(app, first, write(1));
    sim.runFor(Duration.ofMillis(100));
    tell(app, second, new Delete(0), write(1));
    sim.runFor(Duration.ofMillis(100));
    cut.heal();
    sim.eventually(SECOND.multipliedBy(5), "written", () -> !other.acknowledged.isEmpty());
    cut = sim.network().cut(journal.leader().id(), app.id());
    sim.runFor(SECOND);
    cut.heal();
    sim.runFor(SECOND.multipliedBy(4));
    assertThat(cart.acknowledged).containsKey(2L);
    spawn(app, cart);
    assertThat(sim.timesReached("recovered")).isEqualTo(3);
  }

  @Test
  void deletionsOfActorsThatStopAtOnceAreApplied() {
    var models =
        IntStream.range(0, 15).mapToObj(i -> new EntityModel("id" + i, violations::add)).toList();
    var actors = models.stream().map(model -> spawn(app, model)).toList();
    actors.forEach(actor -> tell(app, actor, write(1)));
    sim.runFor(SECOND);
    actors.forEach(actor -> tell(app, actor, new Delete(0), new Stop()));
    sim.runFor(SECOND);
    models.forEach(model -> model.deletedTo = 1);
    models.forEach(model -> spawn(app, model));
    assertThat(sim.timesReached("recovered")).isEqualTo(30);
  }

  @Test
  void actorThatRestartsWithAWriteInFlightKeepsWriting() {
    ActorRef actor = spawn(app, cart);
    for (int i = 0; i < 20; i++) {
      tell(app, actor, write(1), new SwarmEntity.Restart(), write(1));
      sim.runFor(Duration.ofMillis(100));
    }
    assertThat(failures).isEmpty();
    assertThat(cart.acknowledged).hasSize(40);
  }

  @Test
  void actorReplacedOnItsOwnNodeIsFencedAndItsSuccessorWrites() {
    ActorRef replaced = spawn(app, cart);
    ActorRef successor = spawn(app, cart);
    tell(app, replaced, write(1));
    sim.runFor(SECOND);
    assertThat(cart.acknowledged).isEmpty();
    tell(app, successor, write(1));
    sim.runFor(SECOND);
    assertThat(cart.acknowledged).hasSize(1);
    assertThat(failures).hasSize(1);
  }

  @Test
  void fencedActorsDoNotFailOthers() {
    var replaced = Stream.generate(() -> spawn(app, cart)).limit(15).toList();
    spawn(journal.leader(), cart);
    ActorRef unrelated = spawn(app, other);
    replaced.forEach(actor -> tell(app, actor, write(1)));
    sim.runFor(Duration.ofMillis(200));
    tell(app, unrelated, write(1));
    sim.runFor(SECOND);
    assertThat(failures).hasSize(15);
    assertThat(other.acknowledged).hasSize(1);
  }

  @Test
  void claimOfAStoppedActorDoesNotFenceItsSuccessor() {
    spawn(app, other);
    Cut cut = journal.isolate(app);
    ActorRef abandoned = spawn(app, cart);
    app.call("stop", system -> system.classicSystem().stop(abandoned));
    sim.runFor(SECOND);
    ActorRef successor = spawn(journal.leader(), cart);
    cut.heal();
    sim.runFor(SECOND.multipliedBy(5));
    tell(journal.leader(), successor, write(1));
    sim.runFor(SECOND);
    assertThat(cart.acknowledged).hasSize(1);
  }

  @Test
  void burstIsSplitAndOversizedAtomicWriteIsRejected() {
    ActorRef actor = spawn(app, cart);
    tell(app, actor, write(2000));
    sim.runFor(SECOND);
    tell(app, actor, new Write(write(1200).events(), true, "tag"));
    sim.runFor(SECOND);
    assertThat(failures).isEmpty();
    assertThat(cart.acknowledged).hasSize(2000);
    sim.mustReach("rejected");
  }

  @Test
  void largestStateThatCanBeWrittenCanBeRestored(@TempDir Path folder) {
    // Below feature level 2, the largest state is the largest that fits into one command.
    sim.close();
    start("troupe.replicated-log.max-feature-level = 1");
    var sizes = IntStream.iterate(SwarmWorkload.MAX_COMMAND_BYTES, size -> size - 20);
    String largest =
        sizes.mapToObj("x"::repeat).limit(50).filter(this::isAccepted).findFirst().orElseThrow();
    Path backup = folder.resolve("backup");
    journal.await("app", on -> JournalBackup.write(on, backup, progress -> {}));
    for (SimulatedNode node : sim.nodes()) {
      node.kill();
      node.disk().replace();
    }
    sim.nodes().forEach(SimulatedNode::restart);
    journal.awaitHealth(1, Duration.ofMinutes(1));
    journal.await("app", on -> JournalBackup.restore(on, backup, progress -> {}));
    assertThat(journal.await("app", on -> SwarmStates.store(on).getObject("a")).value())
        .contains(largest);
  }

  private boolean isAccepted(String state) {
    return journal.await(
        "app",
        on ->
            SwarmStates.store(on)
                .upsertObject("a", 1, state, "")
                .handle((done, failure) -> failure == null));
  }

  @Test
  void currentQueryReadsTheJournalEachTimeItRuns() {
    var sources =
        journal.await(
            "app",
            system -> {
              var queries =
                  PersistenceQuery.get(system)
                      .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER);
              return CompletableFuture.completedStage(
                  List.of(
                      queries.currentEventsByPersistenceId("cart", 0, Long.MAX_VALUE),
                      queries.currentEventsByTag("tag", Offset.noOffset())));
            });
    ActorRef actor = spawn(app, cart);
    for (int events = 1; events <= 2; events++) {
      tell(app, actor, write(1));
      sim.runFor(SECOND);
      for (var source : sources) {
        List<?> read = journal.await("app", system -> source.runWith(Sink.seq(), system));
        assertThat(read).hasSize(events);
      }
    }
  }
}
