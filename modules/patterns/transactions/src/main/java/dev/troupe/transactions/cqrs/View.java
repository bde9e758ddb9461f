package dev.troupe.transactions.cqrs;

import com.typesafe.config.Config;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.sql.Database;
import dev.troupe.journal.EventCodec;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.offsets.JournalChoice;
import dev.troupe.transactions.offsets.ReadJournals;
import dev.troupe.transactions.offsets.UnreadableEvents;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * What the parts of one view share on a node.
 *
 * @param projection the version to build
 * @param versions that one and the older ones
 * @param isOfExtension false for the low-level API, whose views keep a total order
 */
record View(
    NodeContext node,
    CqrsSettings settings,
    JournalChoice choice,
    Generations database,
    Projection projection,
    SortedMap<Integer, Projection> versions,
    ActorSystem<?> system,
    ViewLimits limits,
    ViewRunners runners,
    Stall stall,
    boolean isOfExtension) {

  static View of(
      ActorSystem<?> system,
      NodeContext node,
      Config config,
      boolean isOfExtension,
      DataSource database,
      Projection projection,
      Projection... older) {
    if (!projection.name().matches("[a-z][a-z0-9_]{0,39}")) {
      throw new IllegalArgumentException(
          "a view's name has 1 to 40 lowercase letters, digits and underscores, and begins with a letter, not "
              + projection.name());
    }
    var versions = new TreeMap<Integer, Projection>();
    for (Projection one : older) {
      versions.put(one.version(), one);
    }
    versions.put(projection.version(), projection);
    var limits = ViewLimits.from(config);
    var settings = CqrsSettings.from(config);
    Optional<String> named = ReadJournals.namedForLowLevel(config, "troupe.cqrs.read-journal");
    return new View(
        node,
        settings,
        new JournalChoice(
            system,
            named.filter(any -> !isOfExtension).orElse(settings.readJournal()),
            "The view " + projection.name(),
            !isOfExtension && named.isEmpty(),
            (journal, isLive) -> search(projection.events(), journal, isLive)),
        new Generations(
            new Database(database, limits.databaseTimeout(), limits.transactionTime()), projection),
        projection,
        versions,
        system,
        limits,
        new ViewRunners(system, projection.name(), limits),
        new Stall(),
        isOfExtension);
  }

  private static Source<EventEnvelope, NotUsed> search(
      Events events, ReadJournal journal, boolean isLive) {
    if (events instanceof Events.Tagged(String tag)) {
      return JournalChoice.Query.tagged(tag).events(journal, isLive);
    }
    return isLive
        ? events.live(journal, Offset.noOffset())
        : events.current(journal, Offset.noOffset());
  }

  String name() {
    return projection.name();
  }

  Requests requests() {
    return new Requests(this);
  }

  boolean isTotallyOrdered(Generation it) {
    return !isOfExtension || versions.get(it.version()).needsTotalOrder();
  }

  /** Fails after a rollback to a build that lacks the serving version, whose rows are stale. */
  void requireNotRolledBack(List<Generation> all) {
    if (all.getLast().version() == projection.version()
        && all.stream()
            .filter(Generations::serves)
            .anyMatch(it -> it.version() > versions.lastKey())) {
      throw new NotBuiltException(name(), all);
    }
  }

  FailureReporter failures() {
    return FailureReporter.of(system(), FailureReporter.Kind.VIEW, name());
  }

  EventCodec codec() {
    return new EventCodec((ExtendedActorSystem) system().classicSystem());
  }

  /**
   * Returns a generation's events after the cursor, including those that this build cannot read.
   */
  Source<EventEnvelope, NotUsed> events(Generation it, Cursor cursor, boolean isLive) {
    if (it.isAhead()) {
      return Source.failed(
          new IllegalArgumentException(
              "the view has applied events that the journal has lost, as after a rollback of its volumes"));
    }
    var events = versions.getOrDefault(it.version(), projection).events();
    return choice.read(
        log -> new ConsumerNames(this, "").of(it, log),
        isLive,
        plugin -> events(plugin, events, cursor, isLive));
  }

  private Source<EventEnvelope, NotUsed> events(
      String plugin, Events events, Cursor cursor, boolean isLive) {
    var unread =
        select(system, plugin, events, cursor.resumeAfter(), isLive).via(cursor.skipConsumed());
    // Reading resumes before the last event, so it would not notice if only that one was lost.
    return UnreadableEvents.lenient(system, plugin).isEmpty()
            || cursor.last().equals(cursor.resumeAfter())
        ? unread
        : select(system, plugin, events, cursor.last(), false)
            .take(1)
            .filter(any -> false)
            .concatLazy(unread);
  }

  private static Source<EventEnvelope, NotUsed> select(
      ActorSystem<?> system, String plugin, Events events, Offset after, boolean isLive) {
    var lenient = UnreadableEvents.lenient(system, plugin);
    if (lenient.isPresent() && events instanceof Events.Tagged(String tag)) {
      return lenient.get().eventsOfAnyBuild(tag, after, isLive);
    }
    var journal = PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, plugin);
    return isLive ? events.live(journal, after) : events.current(journal, after);
  }

  /** Returns the failed events of the generations that serve or are being built, oldest first. */
  List<FailedEvents> failedEvents(Connection connection, String views) throws SQLException {
    var found = new ArrayList<FailedEvents>();
    for (Generation it : database.all(connection, views)) {
      if ((Generations.serves(it) || it.state() == Generation.State.BUILDING)
          && FailedEvents.exist(connection, views, it)) {
        found.add(new FailedEvents(connection, it));
      }
    }
    return found;
  }

  /** Reads the status from the database and the journal, without a timeout. */
  CompletionStage<ReadModel.Status> status(Materializer materializer) {
    return runners
        .sql(runners.operators, this::unread)
        .thenCompose(
            events ->
                events
                    .map(EventEnvelope::timestamp)
                    .take(1)
                    .runWith(Sink.seq(), materializer)
                    .<Callable<ReadModel.Status>>handle(
                        (unread, failure) ->
                            failure == null ? () -> status(unread) : () -> statusAfter(failure)))
        .thenCompose(status -> runners.sql(runners.operators, status));
  }

  /** An event that waits for its retry is not due, because retries follow real time. */
  CompletionStage<Outlook> outlook() {
    var busy =
        Outlook.busyWith("the view " + name() + stall.lastFailure().map(": "::concat).orElse(""));
    return runners
        .sql(runners.operators, database::all)
        .thenCompose(
            all -> {
              var idle =
                  Outlook.IDLE.plusProgress(all.stream().mapToLong(Generation::events).sum());
              if (all.isEmpty()
                  || all.stream().anyMatch(it -> it.state() == Generation.State.BUILDING)) {
                return CompletableFuture.completedStage(idle.plus(busy));
              }
              return runners
                  .sql(runners.operators, this::unread)
                  .thenCompose(events -> events.runWith(Sink.headOption(), system))
                  .thenApply(next -> next.isPresent() ? idle.plus(busy) : idle);
            });
  }

  private ReadModel.Status status(List<Long> unread) throws SQLException {
    if (unread.isEmpty()) {
      stall.progressed();
    }
    return database.transact(
        (connection, views) -> status(failedEvents(connection, views), unread));
  }

  /** A rejected offset is a problem of the view, and any other failure is one of the request. */
  private ReadModel.Status statusAfter(Throwable failure) throws SQLException {
    Throwable rejection = rejection(failure).orElseThrow(() -> new CompletionException(failure));
    var rest =
        database.transact(
            (connection, views) -> status(failedEvents(connection, views), List.of()));
    return new ReadModel.Status(
        rest.lag(),
        rest.waiting(),
        rest.deadLetters(),
        Optional.of("stalled: " + FailureReporter.reason(rejection)));
  }

  /** Adds the remedy to a failure, if the journal has rejected the view's query. */
  Optional<Throwable> rejection(Throwable failure) {
    String remedy =
        "The journal has rejected the view's query. If the view is ahead of a restored journal, run 'troupe view rebuild %s --reset', or call ReadModel.reset";
    return Optional.of(Callbacks.cause(failure))
        .filter(IllegalArgumentException.class::isInstance)
        .map(it -> new IllegalStateException(remedy.formatted(name()), it));
  }

  private Source<EventEnvelope, NotUsed> unread() throws SQLException {
    var current = current();
    return events(current, database.cursor(current), false);
  }

  /** Returns the serving generation, or else the one that is being built. */
  Generation current() throws SQLException {
    var all = database.all();
    return all.stream()
        .filter(Generations::serves)
        .findFirst()
        .or(() -> all.reversed().stream().findFirst())
        .orElseThrow(() -> new NotBuiltException(name(), all));
  }

  private ReadModel.Status status(List<FailedEvents> failed, List<Long> unread)
      throws SQLException {
    long now = node.wall().now().toEpochMilli();
    var timestamps = new ArrayList<>(unread);
    var problems = new ArrayList<String>();
    stall.reason().ifPresent(it -> problems.add("stalled: " + it));
    long waiting = 0;
    long dead = 0;
    for (FailedEvents it : failed) {
      waiting += it.waiting();
      dead += it.deadLetters();
      timestamps.addAll(Generations.serves(it.generation()) ? it.oldest() : List.of());
      it.problem().ifPresent(problems::add);
    }
    // Only the writer's node can tell a stall from a backlog.
    if (!unread.isEmpty() && now - unread.getFirst() > Stall.AFTER.toMillis()) {
      problems.add(
          "behind: an event from %d s ago is unread".formatted((now - unread.getFirst()) / 1_000));
    }
    Duration lag = Duration.ofMillis(now - timestamps.stream().reduce(now, Math::min));
    return new ReadModel.Status(lag, waiting, dead, problems.stream().findFirst());
  }
}
