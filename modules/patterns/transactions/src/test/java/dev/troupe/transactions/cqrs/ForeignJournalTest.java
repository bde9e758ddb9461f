package dev.troupe.transactions.cqrs;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import dev.troupe.journal.query.ConsumerOffsets;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.example.Sales;
import dev.troupe.transactions.example.Sold;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.ReadJournalProvider;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.scaladsl.ReadJournal;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Views on journals and connection pools that behave unlike Troupe's own and H2's. */
@Tag("slow")
class ForeignJournalTest {

  /**
   * Like pekko-persistence-jdbc, it reports a global ordering as the offset. An adapter splits each
   * event into two. The first three events exist at the start, and three more arrive later.
   */
  public static final class Journal
      implements ReadJournalProvider,
          ReadJournal,
          EventsByTagQuery,
          ConsumerOffsets,
          EventsByPersistenceIdQuery,
          CurrentEventsByPersistenceIdQuery {

    /** Events up to this offset are gone, as if their actor had deleted all of them. */
    private Offset released = Offset.noOffset();

    private boolean hasConsumer;

    public Journal(ExtendedActorSystem system, Config config) {}

    @Override
    public CompletionStage<Done> seen(String consumer, Offset offset) {
      hasConsumer = true;
      released = offset;
      return CompletableFuture.completedStage(Done.getInstance());
    }

    @Override
    public CompletionStage<Offset> newest() {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Done> forget(String consumer) {
      throw new UnsupportedOperationException();
    }

    private Predicate<EventEnvelope> retainedAfter(Offset offset) {
      return after(offset).and(after(released)).and(it -> hasConsumer);
    }

    private static Source<EventEnvelope, NotUsed> events(
        int count, Predicate<EventEnvelope> filter) {
      var all =
          LongStream.range(0, 2L * count)
              .mapToObj(
                  i -> {
                    long sequenceNr = i / 2 + 1;
                    return new EventEnvelope(
                        Offset.sequence(10 * sequenceNr),
                        "till",
                        sequenceNr,
                        new Sold("ada", 1L << i),
                        0L);
                  });
      return Source.from(all.filter(filter).toList());
    }

    private static Predicate<EventEnvelope> after(Offset offset) {
      return it -> !(offset instanceof Sequence last) || 10 * it.sequenceNr() > last.value();
    }

    @Override
    public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
      return events(3, retainedAfter(offset));
    }

    @Override
    public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
      return events(6, retainedAfter(offset)).concat(Source.never());
    }

    @Override
    public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
        String id, long from, long to) {
      return events(3, it -> it.sequenceNr() >= from);
    }

    @Override
    public Source<EventEnvelope, NotUsed> eventsByPersistenceId(String id, long from, long to) {
      return events(6, it -> it.sequenceNr() >= from).concat(Source.never());
    }

    @Override
    public ReadJournal scaladslReadJournal() {
      return this;
    }

    @Override
    public org.apache.pekko.persistence.query.javadsl.ReadJournal javadslReadJournal() {
      return this;
    }
  }

  /** Fails once for each envelope, so that the view resumes at every possible position. */
  private record Flaky(Events events, boolean fails, List<Object> seen) implements Projection {
    private static final Sales SALES = new Sales(1);

    @Override
    public String name() {
      return SALES.name();
    }

    @Override
    public int version() {
      return 1;
    }

    @Override
    public void create(Connection connection) throws SQLException {
      SALES.create(connection);
    }

    @Override
    public void apply(Connection connection, EventEnvelope event) throws SQLException {
      if (fails && !seen.contains(event.event())) {
        seen.add(event.event());
        throw new SQLException("a transient failure");
      }
      SALES.apply(connection, event);
    }
  }

  private ReadModel view;

  /** Each envelope has its own bit in the total. */
  private void assertEveryEnvelopeIsAppliedOnce(Projection projection, DataSource database) {
    var world =
        Simulation.seeded(1)
            .config(
                "foreign.class = \"%s\"\ntroupe.cqrs { read-journal = foreign, batch-size = 1 }"
                    .formatted(Journal.class.getName()))
            .nodes(
                1,
                node ->
                    Behaviors.setup(
                        context -> {
                          view = ReadModel.start(context, node, database, projection);
                          return Behaviors.empty();
                        }));
    try (var sim = world.start().runFor(Duration.ofSeconds(30))) {
      var totals = new ArrayList<Long>();
      sim.node("n1").call("query", system -> Sales.centsOf("ada", view).thenAccept(totals::add));
      sim.runFor(Duration.ofSeconds(1));
      assertThat(totals).containsExactly((1L << 12) - 1);
    }
  }

  @Test
  void viewOfOneActorResumesBySequenceNumberWhateverTheOffset() throws SQLException {
    try (var database = new FragileDatabase("by-id", () -> {})) {
      var events = Events.of(PersistenceId.ofUniqueId("till"));
      assertEveryEnvelopeIsAppliedOnce(new Flaky(events, false, List.of()), database.fromOutside());
    }
  }

  @Test
  void viewResumesInTheMiddleOfASplitEvent() throws SQLException {
    try (var database = new FragileDatabase("split", () -> {})) {
      var projection = new Flaky(Events.tagged("sales"), true, new ArrayList<>());
      assertEveryEnvelopeIsAppliedOnce(projection, database.fromOutside());
    }
  }

  @Test
  void viewWorksOnAPoolWithoutAutoCommitAndLeavesItOff() throws SQLException {
    try (var database = new FragileDatabase("pool", () -> {})) {
      var autoCommitAtClose = new ArrayList<Boolean>();
      var pool =
          (DataSource)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {DataSource.class},
                  (self, method, arguments) -> likePostgres(database.connect(), autoCommitAtClose));
      assertEveryEnvelopeIsAppliedOnce(new Flaky(Events.tagged("sales"), false, List.of()), pool);
      assertThat(autoCommitAtClose).containsOnly(false);
    }
  }

  /** PostgreSQL's driver runs SQL for the schema, and fixes the isolation of a transaction. */
  private static Connection likePostgres(Connection real, List<Boolean> autoCommitAtClose)
      throws SQLException {
    real.setAutoCommit(false);
    boolean[] inTransaction = {false};
    return (Connection)
        Proxy.newProxyInstance(
            ForeignJournalTest.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (self, method, arguments) -> {
              switch (method.getName()) {
                case "getSchema", "setSchema", "prepareStatement" ->
                    inTransaction[0] = !real.getAutoCommit();
                case "commit", "rollback", "setAutoCommit" -> inTransaction[0] = false;
                case "close" -> autoCommitAtClose.add(real.getAutoCommit());
                case "setTransactionIsolation" -> {
                  if (inTransaction[0]) {
                    throw new SQLException("cannot change the isolation level in a transaction");
                  }
                }
                default -> {}
              }
              try {
                return method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
