package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Wire;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.PersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.query.typed.javadsl.EventsBySliceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

/** Queries on one node read the data that actors on another node wrote. */
class ReaderTest {

  record Stored(String text) implements Wire {}

  /** Persists each command as an event with the tag "fruit". */
  private static final class EventWriter extends EventSourcedBehavior<String, Stored, Integer> {
    private final List<Integer> lengths;

    EventWriter(String id, List<Integer> lengths) {
      super(PersistenceId.ofUniqueId(id));
      this.lengths = lengths;
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<String, Stored, Integer> commandHandler() {
      return (state, text) -> Effect().persist(new Stored(text)).thenRun(lengths::add);
    }

    @Override
    public EventHandler<Integer, Stored> eventHandler() {
      return (length, said) -> length + 1;
    }

    @Override
    public Set<String> tagsFor(Stored said) {
      return Set.of("fruit");
    }
  }

  /** Persists the latest command as its state. */
  private static final class Note extends DurableStateBehavior<String, Stored> {
    private final List<String> before;

    Note(List<String> before) {
      super(PersistenceId.of("Note", "one"));
      this.before = before;
    }

    @Override
    public Stored emptyState() {
      return new Stored("nothing");
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, Stored>
        commandHandler() {
      return (state, text) -> {
        before.add(state.text());
        return Effect().persist(new Stored(text));
      };
    }

    @Override
    public String tag() {
      return "notes";
    }
  }

  private final List<Integer> lengths = new ArrayList<>();
  private final List<String> before = new ArrayList<>();
  private final List<String> read = new ArrayList<>();

  private SimulationBuilder world(Behavior<String> writer) {
    return Simulation.seeded(1)
        .nodes(2, node -> writer)
        .config("pekko.actor.provider = cluster")
        .config("some-database.read-journal.class = " + SomeQueries.class.getName());
  }

  private <J extends ReadJournal> void follow(
      Simulation sim, Class<J> type, Function<J, Source<String, NotUsed>> query) {
    sim.node("n2")
        .call(
            "read",
            system ->
                query
                    .apply(
                        PersistenceQuery.get(system)
                            .getReadJournalFor(type, "some-database.read-journal"))
                    .runForeach(read::add, system));
  }

  private static String text(EventEnvelope envelope) {
    return ((Stored) envelope.event()).text();
  }

  private void say(Simulation sim, String text) {
    sim.node("n1").tell(text);
    sim.runFor(Duration.ofSeconds(2));
  }

  @Test
  void liveTagQueryReadsEachEventOnceAcrossAWriterRestart() {
    try (var sim = world(new EventWriter("Fruit|one", lengths)).start()) {
      say(sim, "apple");
      follow(
          sim,
          EventsByTagQuery.class,
          it -> it.eventsByTag("fruit", Offset.noOffset()).map(ReaderTest::text));
      say(sim, "berry");
      assertThat(read).containsExactly("apple", "berry");
      sim.node("n1").crash();
      sim.node("n1").restart();
      say(sim, "cherry");
      assertThat(read).containsExactly("apple", "berry", "cherry");
      assertThat(lengths).as("tags are not replayed").containsExactly(1, 2, 3);
    }
  }

  @Test
  void eachEventOfATypeIsReadBySlices() {
    try (var sim = world(new EventWriter("Fruit|one", lengths)).start()) {
      say(sim, "apple");
      follow(
          sim,
          EventsBySliceQuery.class,
          it ->
              it.<Stored>eventsBySlices("Fruit", 0, 1023, Offset.sequence(1))
                  .map(envelope -> envelope.event().text()));
      say(sim, "berry");
      assertThat(read).as("behind the offset").containsExactly("berry");
    }
  }

  @Test
  void currentAndLiveQueriesReadEventsByPersistenceId() {
    try (var sim = world(new EventWriter("Fruit|one", lengths)).start()) {
      say(sim, "apple");
      say(sim, "berry");
      say(sim, "cherry");
      follow(
          sim,
          CurrentEventsByPersistenceIdQuery.class,
          it -> it.currentEventsByPersistenceId("Fruit|one", 2, 3).map(ReaderTest::text));
      sim.runFor(Duration.ofSeconds(1));
      assertThat(read).containsExactly("berry", "cherry");
      follow(
          sim,
          EventsByPersistenceIdQuery.class,
          it ->
              it.eventsByPersistenceId("Fruit|one", 3, 4)
                  .map(ReaderTest::text)
                  .concat(Source.single("end")));
      say(sim, "date");
      assertThat(read).containsExactly("berry", "cherry", "cherry", "date", "end");
      follow(sim, PersistenceIdsQuery.class, PersistenceIdsQuery::persistenceIds);
      sim.runFor(Duration.ofSeconds(1));
      assertThat(read.getLast()).isEqualTo("Fruit|one");
    }
  }

  @Test
  void queryFailsWhenTheDatabaseIsUnreachable() {
    try (var sim = world(new EventWriter("Fruit|one", lengths)).start()) {
      say(sim, "apple");
      follow(
          sim,
          EventsByTagQuery.class,
          it ->
              it.eventsByTag("fruit", Offset.noOffset())
                  .map(ReaderTest::text)
                  .recover(Throwable.class, () -> "no answer"));
      sim.runFor(Duration.ofSeconds(2));
      sim.database().cut("n2");
      sim.runFor(Duration.ofSeconds(40));
      assertThat(read).containsExactly("apple", "no answer");
    }
  }

  @Test
  void durableStateAndItsChangesAreVisibleOnAnotherNode() {
    try (var sim = world(new Note(before)).start()) {
      say(sim, "apple");
      sim.node("n2").call("read", this::followNotes);
      sim.runFor(Duration.ofSeconds(2));
      say(sim, "berry");
      assertThat(read).containsExactly("apple", "berry");
      sim.node("n1").crash();
      sim.node("n1").restart();
      say(sim, "cherry");
      assertThat(before).containsExactly("nothing", "apple", "berry");
    }
  }

  @SuppressWarnings("unchecked")
  private void followNotes(ActorSystem<?> system) {
    DurableStateStoreQuery<Stored> store =
        DurableStateStoreRegistry.get(system)
            .getDurableStateStoreFor(DurableStateStoreQuery.class, "simulated-database.state");
    store
        .changes("notes", Offset.noOffset())
        .runForeach(
            change -> read.add(((UpdatedDurableState<Stored>) change).value().text()), system);
  }
}
