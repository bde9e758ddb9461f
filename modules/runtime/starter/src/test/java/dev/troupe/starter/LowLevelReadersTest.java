package dev.troupe.starter;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.cqrs.Events;
import dev.troupe.transactions.cqrs.Projection;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Receipt;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A low-level outbox or view finds its events on {@code troupe.conf}, without a setting. */
@Tag("slow")
class LowLevelReadersTest {
  private static final String TAG = "notes";
  private static final String EMBEDDED = "troupe.journal";
  private static final String CLUSTER = "troupe.cluster-journal";

  private final JdbcDataSource database = newDatabase();
  private final List<String> published = new ArrayList<>();
  private final List<String> applied = new ArrayList<>();
  private final List<ActorRef<String>> notebooks = new ArrayList<>();
  private String journal;
  private String settings = "";
  private boolean deletes;

  @ParameterizedTest
  @ValueSource(strings = {CLUSTER, EMBEDDED})
  void eachEventIsReadOnceFromTheJournalThatItsActorChooses(String chosen) {
    journal = chosen;
    try (Simulation sim = start()) {
      write(sim, "first");
      write(sim, "second");
      restart(sim);
      write(sim, "third");
    }
    assertRead("first", "second", "third");
  }

  @Test
  void embeddedJournalIsKeptWhenTheDefaultOneGetsEventsToo() {
    journal = EMBEDDED;
    try (Simulation sim = start()) {
      write(sim, "first");
      journal = CLUSTER;
      restart(sim);
      write(sim, "shared");
      journal = EMBEDDED;
      restart(sim);
      write(sim, "second");
    }
    assertRead("first", "second");
  }

  @Test
  void settingThatNamesTheEmbeddedJournalIsFollowed() {
    journal = CLUSTER;
    settings =
        "troupe { outbox.read-journal = troupe.read-journal, cqrs.read-journal = troupe.read-journal }";
    try (Simulation sim = start()) {
      write(sim, "shared");
      journal = EMBEDDED;
      restart(sim);
      write(sim, "local");
    }
    assertRead("local");
  }

  @ParameterizedTest
  @ValueSource(strings = {CLUSTER, EMBEDDED})
  void firstEventsAreReadAlthoughTheirActorDeletesThem(String chosen) {
    journal = chosen;
    deletes = true;
    String[] notes = IntStream.range(0, 40).mapToObj(it -> "note " + it).toArray(String[]::new);
    try (Simulation sim = start()) {
      sim.runFor(ofSeconds(15));
      restart(sim);
      sim.runFor(ofMillis(100));
      sim.node("n1").call("write", system -> List.of(notes).forEach(notebooks.getLast()::tell));
      sim.runFor(ofSeconds(30));
    }
    assertRead(notes);
  }

  @Test
  void copyOfAViewGetsTheEventsThatWereDeletedWhileItsNodeWasDown() {
    var copies = Map.of("n1", newDatabase(), "n2", newDatabase(), "n3", database);
    try (Simulation sim = startViews(copies)) {
      sim.node("n3").crash();
      for (int i = 0; i < 10; i++) {
        String note = "note " + i;
        sim.node("n1").call("write", system -> notebooks.getLast().tell(note));
        sim.runFor(ofSeconds(3));
      }
      sim.node("n3").restart();
      sim.runFor(ofSeconds(40));
    }
    assertThat(applied).hasSize(10).doesNotHaveDuplicates();
  }

  @Test
  void viewThatMovesWithItsDatabaseLeavesNoConsumerBehind() {
    var places = new TreeMap<>(Map.of("n2", database));
    try (Simulation sim = startViews(places)) {
      write(sim, "first");
      places.put("n3", places.remove("n2"));
      for (String node : List.of("n2", "n3")) {
        sim.node(node).crash();
        sim.node(node).restart();
        sim.runFor(ofSeconds(30));
      }
      write(sim, "second");

      var consumers = Calls.await(sim, "n1", it -> JournalAdmin.get(it).maintenance().consumers());
      assertThat(consumers).containsOnlyKeys("notes_1@n3");
    }
    assertThat(applied).containsExactly("first", "second");
  }

  /** The notebook is on n1, and deletes its events. Only the view in {@link #database} counts. */
  private Simulation startViews(Map<String, JdbcDataSource> databases) {
    var sim =
        Simulation.seeded(1)
            .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1, n2, n3]")
            .nodes(
                3,
                node ->
                    Behaviors.setup(
                        context -> {
                          if (node.id().name().equals("n1")) {
                            notebooks.add(context.spawn(new Notebook(CLUSTER, true), "notebook"));
                            context.watch(notebooks.getLast());
                          }
                          JdbcDataSource own = databases.get(node.id().name());
                          if (own != null) {
                            ReadModel.start(
                                context,
                                node,
                                own,
                                new Notes(own.equals(database) ? applied : new ArrayList<>()));
                          }
                          return Behaviors.empty();
                        }))
            .start();
    return sim.runFor(ofSeconds(30));
  }

  private static JdbcDataSource newDatabase() {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
    return database;
  }

  private void assertRead(String... notes) {
    assertThat(published).containsExactly(notes);
    assertThat(applied).containsExactly(notes);
  }

  private Simulation start() {
    return Simulation.seeded(1)
        .config("include required(classpath(\"troupe.conf\"))")
        .config(settings)
        .nodes(1, this::application)
        .start();
  }

  private static void restart(Simulation sim) {
    sim.node("n1").crash();
    sim.node("n1").restart();
  }

  private void write(Simulation sim, String note) {
    sim.runFor(ofSeconds(15));
    sim.node("n1").call("write", system -> notebooks.getLast().tell(note));
    sim.runFor(ofSeconds(15));
  }

  private Behavior<Void> application(NodeContext node) {
    return Behaviors.setup(
        context -> {
          notebooks.add(context.spawn(new Notebook(journal, deletes), "notebook"));
          context.watch(notebooks.getLast());
          ReadModel.start(context, node, database, new Notes(applied));
          Outbox.start(
              context,
              node,
              "notes",
              TAG,
              it -> Optional.of((String) it.event()),
              (message, deadline) -> {
                published.add(message.payload());
                return completedStage(new Receipt.Taken());
              });
          return Behaviors.empty();
        });
  }

  private record Notes(List<String> applied) implements Projection {
    @Override
    public String name() {
      return "notes";
    }

    @Override
    public int version() {
      return 1;
    }

    @Override
    public Events events() {
      return Events.tagged(TAG);
    }

    @Override
    public void create(Connection connection) {}

    @Override
    public void apply(Connection connection, EventEnvelope event) {
      applied.add((String) event.event());
    }
  }

  private static final class Notebook extends EventSourcedBehavior<String, String, Integer> {
    private final String journal;
    private final boolean deletes;

    Notebook(String journal, boolean deletes) {
      super(PersistenceId.ofUniqueId("notebook"));
      this.journal = journal;
      this.deletes = deletes;
    }

    @Override
    public String snapshotPluginId() {
      return journal.replace("journal", "snapshot-store");
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return deletes
          ? RetentionCriteria.snapshotEvery(2, 1).withDeleteEventsOnSnapshot()
          : RetentionCriteria.disabled();
    }

    @Override
    public String journalPluginId() {
      return journal;
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of(TAG);
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<String, String, Integer> commandHandler() {
      return (count, note) -> Effect().persist(note);
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (count, note) -> count + 1;
    }
  }
}
