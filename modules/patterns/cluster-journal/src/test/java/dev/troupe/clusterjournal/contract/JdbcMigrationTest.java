package dev.troupe.clusterjournal.contract;

import static dev.troupe.clusterjournal.contract.RealSystem.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.contract.Program.DeleteEvents;
import dev.troupe.clusterjournal.contract.Program.Mode;
import dev.troupe.clusterjournal.contract.Program.Persist;
import dev.troupe.clusterjournal.contract.Program.Request;
import dev.troupe.clusterjournal.contract.Program.SaveSnapshot;
import dev.troupe.clusterjournal.contract.Program.Shape;
import dev.troupe.clusterjournal.contract.Program.Then;
import dev.troupe.clusterjournal.contract.Program.Value;
import dev.troupe.journal.tools.JournalMigration;
import dev.troupe.journal.tools.JournalMigration.Result;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves an application from JDBC to each of Troupe's journals, and back to an empty database. */
@Tag("slow")
class JdbcMigrationTest {

  private static final String TAG = "order";
  private static final List<String> IDS = List.of("all-deleted", "large", "some-deleted");
  private static final List<String> STATE_IDS = List.of("absent", "large", "updated");
  private static final int LARGE_BYTES = 8_000_000;

  /** Its Raft logs would be among the ids of {@code troupe.journal}, so it runs only if needed. */
  private static final String CLUSTER_JOURNAL =
      "troupe.cluster-journal { nodes = [only], node = only, replication-factor = 1, timeout = 40s, groups = 2 }";

  private RealSystem real;
  private ExtendedActorSystem system;
  private int runs;

  @AfterEach
  void stop() {
    real.close();
  }

  static List<Plugins> journals() {
    return List.of(Plugins.EMBEDDED, Plugins.CLUSTER);
  }

  @ParameterizedTest
  @MethodSource("journals")
  void everythingSurvivesTheRoundTrip(Plugins troupe) throws SQLException {
    real = new RealSystem(troupe.equals(Plugins.CLUSTER) ? CLUSTER_JOURNAL : "");
    system = (ExtendedActorSystem) real.system();
    fillDatabase();
    List<String> original = content(Plugins.JDBC);
    List<String> timestamps = tagged(Plugins.JDBC, it -> it.timestamp());
    assertThat(original)
        .contains(
            "[snapshot 3=PLAIN-9 Some(meta-9), highest 3]",
            "[snapshot 2=PLAIN-8 None, 3=PLAIN-3, 4=PLAIN-4, highest 4]",
            "Optional[PLAIN-2]");
    assertThat(timestamps).hasSize(3);

    migrate(Plugins.JDBC, troupe);
    assertThat(content(troupe)).isEqualTo(original);
    assertThat(tagged(troupe, it -> it.timestamp())).isEqualTo(timestamps);

    emptyDatabase();
    assertThat(ids(Plugins.JDBC)).isEmpty();
    migrate(troupe, Plugins.JDBC);
    assertThat(content(Plugins.JDBC)).isEqualTo(original);

    for (Plugins plugins : List.of(troupe, Plugins.JDBC)) {
      assertThat(run(entities(plugins), "all-deleted", persist(value(5))))
          .containsExactly("persisted 4");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void repeatedSyncFollowsARunningActorWithoutFencingIt(boolean fromJdbc, @TempDir Path folder) {
    real = new RealSystem(CLUSTER_JOURNAL);
    system = (ExtendedActorSystem) real.system();
    Plugins from = fromJdbc ? Plugins.JDBC : Plugins.CLUSTER;
    Plugins to = fromJdbc ? Plugins.CLUSTER : Plugins.JDBC;
    Entities actors = entities(from);
    var ids = Source.single("a");
    var many = persist(Collections.nCopies(450, value(1)).toArray(Value[]::new));
    var states = from.stateStore(system);
    for (int round = 1; round <= 3; round++) {
      run(actors, "a", many);
      run(actors, "a", new SaveSnapshot(value(round), false), new DeleteEvents(Optional.empty()));
      assertThat(run(actors, "a", persist(value(2)))).containsExactly("persisted " + 451 * round);
      await(
          round < 3
              ? states.upsertObject("a", round, "state-" + round, TAG)
              : states.deleteObject("a", fromJdbc ? round - 1 : round));

      var events =
          JournalMigration.syncEvents(
              ids, from.forMigration(), to.forMigration(), (id, event) -> Set.of(), system);
      assertThat(await(events)).isEqualTo(new Result(1, 1, 1));
      await(
          JournalMigration.syncStates(
              ids,
              from.states(),
              to.states(),
              (id, state) -> TAG,
              folder.resolve("progress"),
              system));

      assertThat(await(entities(to).inspect("a", Recovery.create())))
          .isEqualTo(await(actors.inspect("a", Recovery.create())));
      assertThat(await(to.stateStore(system).getObject("a")).value())
          .isEqualTo(round < 3 ? Optional.of("state-" + round) : Optional.empty());
    }
  }

  private void fillDatabase() {
    Entities actors = entities(Plugins.JDBC);
    var deleteAll = new DeleteEvents(Optional.empty());
    var large = new Value(Shape.PLAIN, 1, LARGE_BYTES);
    run(
        actors,
        "all-deleted",
        persist(value(1), value(2), value(3)),
        new SaveSnapshot(value(9), true),
        deleteAll);
    run(
        actors,
        "some-deleted",
        persist(value(1), value(2)),
        new SaveSnapshot(value(8), false),
        deleteAll,
        persist(value(3), value(4)));
    run(actors, "large", persist(large));
    var states = Plugins.JDBC.stateStore(system);
    await(states.upsertObject("updated", 1, value(1).payload(), TAG));
    await(states.upsertObject("updated", 2, value(2).payload(), TAG));
    await(states.upsertObject("large", 1, large.payload(), TAG));
  }

  private void emptyDatabase() throws SQLException {
    try (var connection = DriverManager.getConnection(real.databaseUrl());
        var statement = connection.createStatement()) {
      for (String table : List.of("event_journal", "snapshot", "durable_state")) {
        statement.execute("DELETE FROM \"%s\"".formatted(table));
      }
    }
  }

  private void migrate(Plugins from, Plugins to) throws SQLException {
    var events =
        JournalMigration.copyEvents(
            Source.from(ids(from)),
            from.forMigration(),
            to.forMigration(),
            (id, event) -> Set.of(TAG),
            system);
    assertThat(await(events)).isEqualTo(new Result(3, 3, 2));
    var states =
        JournalMigration.copyStates(
            Source.from(STATE_IDS), from.states(), to.states(), (id, state) -> TAG, system);
    assertThat(await(states)).isEqualTo(2);
  }

  /** Returns what actors recover, and what queries by tag find. */
  private List<String> content(Plugins plugins) {
    var seen = new ArrayList<String>();
    Entities actors = entities(plugins);
    IDS.forEach(id -> seen.add(await(actors.inspect(id, Recovery.create())).toString()));
    seen.addAll(tagged(plugins, it -> ScriptedActor.describe(it.event())));
    var states = plugins.stateStore(system);
    for (String id : STATE_IDS) {
      seen.add(await(states.getObject(id)).value().map(ScriptedActor::describe).toString());
    }
    var changes = ((DurableStateStoreQuery<?>) states).currentChanges(TAG, Offset.noOffset());
    seen.addAll(sorted(changes.map(it -> it.persistenceId())));
    return seen;
  }

  /** JDBC's own query omits an id whose events are all deleted. */
  private List<String> ids(Plugins plugins) throws SQLException {
    if (!plugins.isReference()) {
      return sorted(
          plugins.query(CurrentPersistenceIdsQuery.class, system).currentPersistenceIds());
    }
    var ids = new ArrayList<String>();
    try (var connection = DriverManager.getConnection(real.databaseUrl());
        var statement = connection.createStatement();
        var rows =
            statement.executeQuery(
                "SELECT persistence_id FROM event_journal UNION SELECT persistence_id FROM snapshot")) {
      while (rows.next()) {
        ids.add(rows.getString(1));
      }
    }
    return ids;
  }

  private List<String> tagged(Plugins plugins, Function<EventEnvelope, Object> detail) {
    return sorted(
        plugins
            .query(CurrentEventsByTagQuery.class, system)
            .currentEventsByTag(TAG, Offset.noOffset())
            .map(it -> it.persistenceId() + " " + it.sequenceNr() + " " + detail.apply(it)));
  }

  private List<String> sorted(Source<String, ?> source) {
    return await(source.runWith(Sink.<String>seq(), system)).stream().sorted().toList();
  }

  private Entities entities(Plugins plugins) {
    return new Entities(system, plugins, "run-" + ++runs);
  }

  private static List<String> run(Entities actors, String id, Request... requests) {
    return await(actors.run(id, List.of(requests), Then.AWAIT_REPLIES));
  }

  private static Persist persist(Value... values) {
    return new Persist(Mode.PERSIST, values.length, List.of(values), List.of(TAG));
  }

  private static Value value(int label) {
    return new Value(Shape.PLAIN, label, 0);
  }
}
