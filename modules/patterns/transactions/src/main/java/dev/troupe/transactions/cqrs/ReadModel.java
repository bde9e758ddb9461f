package dev.troupe.transactions.cqrs;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeContext;
import dev.troupe.transactions.cqrs.Projector.Rebuild;
import dev.troupe.transactions.cqrs.Projector.RequestRebuild;
import dev.troupe.transactions.offsets.ReadJournals;
import dev.troupe.transactions.placement.Placement;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import javax.sql.DataSource;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.SystemMaterializer;
import org.apiguardian.api.API;

/** A view in an SQL database that is kept up to date with a stream of events. Thread-safe. */
public final class ReadModel {

  /** A query. It is run again if another generation takes over meanwhile. */
  @FunctionalInterface
  public interface Query<T> {
    /**
     * Runs the query.
     *
     * @param connection on a consistent snapshot, with the generation's schema as the default until
     *     the transaction ends. Do not commit or roll back
     * @param generation the generation that is read, with its offset
     */
    T read(Connection connection, Generation generation) throws SQLException;
  }

  /**
   * The current state of a view.
   *
   * @param lag the age of the oldest event that the serving generation has not read, or still
   *     retries; zero if there is none
   * @param waiting events that have failed or wait behind a failed one, including dead letters
   * @param problem the id of the first failed or slow event, a colon and the reason. In place of an
   *     id, {@code stalled} means that the writer on this node has made no progress for 30 s, and
   *     {@code behind} that an event has been unread for that long
   */
  @API(status = API.Status.STABLE)
  public record Status(Duration lag, long waiting, long deadLetters, Optional<String> problem) {}

  private final View view;

  /** Requests a rebuild; the argument says whether it is a reset. */
  private final Function<Boolean, CompletionStage<Done>> rebuilder;

  private ReadModel(View view, Function<Boolean, CompletionStage<Done>> rebuilder) {
    this.view = view;
    this.rebuilder = rebuilder;
    Handles.register(view.system(), view.name(), this);
    DueWork.register(view.system(), "the view " + view.name(), view::outlook);
  }

  /**
   * Starts updating a view from the offset in the database, in a watched child of the calling
   * actor. Only one process at a time may do so for one view and database. Such a view always
   * {@linkplain Projection#needsTotalOrder keeps a total order}. Its queries have no timeout, and
   * fail with the database's exceptions.
   *
   * @param database must support schemas and transactions. On MariaDB and MySQL, the view changes
   *     nothing, and queries fail with {@link java.sql.SQLFeatureNotSupportedException}
   * @param older earlier versions of the projection. While the new version is built, the serving
   *     generation stays up to date only if its version is given here
   * @throws dev.troupe.core.settings.SettingsException if a value of {@code troupe.cqrs} is invalid
   */
  public static ReadModel start(
      ActorContext<?> context,
      NodeContext node,
      DataSource database,
      Projection projection,
      Projection... older) {
    var system = context.getSystem();
    var view =
        View.of(system, node, system.settings().config(), false, database, projection, older);
    var projector =
        Actors.spawnWatched(
            context, Projector.create(view, "", Optional.empty()), "view-" + projection.name());
    return new ReadModel(
        view,
        isReset -> {
          var begun = new CompletableFuture<Done>();
          projector.tell(new Rebuild(isReset, begun));
          return begun.minimalCompletionStage();
        });
  }

  /**
   * Starts updating a view once per journal. Without a reply in a minute, a rebuild or a reset
   * fails with {@link OutcomeUnknownException}.
   */
  @API(status = API.Status.INTERNAL)
  public static ReadModel start(
      Placement placement,
      boolean isPerNode,
      DataSource database,
      Projection projection,
      Projection... older) {
    var system = placement.system();
    var node = Troupe.get(system).node();
    var config = ReadJournals.requireKnown(system.settings().config(), "troupe.cqrs.read-journal");
    var view = View.of(system, node, config, true, database, projection, older);
    String copy = isPerNode ? "@" + node.id() : "";
    Optional<ViewWorkers> workers =
        projection.workers() == 1
            ? Optional.empty()
            : Optional.of(new ViewWorkers(placement, view, placement.isShared() && !isPerNode));
    var behavior = Projector.create(view, copy, workers);
    String name = "view-" + projection.name();
    var projector =
        isPerNode ? placement.onThisNode(name, behavior) : placement.oncePerJournal(name, behavior);
    var asks = Asks.get(system);
    return new ReadModel(
        view,
        isReset ->
            Placement.orFail(
                asks.<Projector.Message, Done>ask(
                    projector, it -> new RequestRebuild(isReset, it), Duration.ofMinutes(1)),
                "view '" + projection.name() + "'",
                OutcomeUnknownException::new));
  }

  /**
   * Runs a query on the serving generation. Cancelling the stage withdraws a query that has not
   * begun.
   *
   * @return fails with {@link NotBuiltException} until the view is built, or rebuilt after a
   *     rollback, with another {@link UnavailableException} if the database is down or {@code
   *     troupe.cqrs.query-timeout} passes, and with {@link RejectedException} if the database
   *     rejects a statement or the query throws. The cause is the original exception
   */
  public <T> CompletionStage<T> query(Query<T> query) {
    return StoppedNode.guard(view.system(), () -> view.requests().query(query));
  }

  /**
   * Runs a query once the view has applied a write, and all earlier ones of that entity:
   * read-your-writes. Call it on any node, after the write was acknowledged. It does not wait for
   * events that are not stored yet, do not belong to the view, or were dropped as dead letters.
   *
   * @param sequenceNr of the write's last event, or {@code Long.MAX_VALUE} for all writes so far
   * @return fails like {@link #query}; the wait counts towards {@code troupe.cqrs.query-timeout}
   */
  @API(status = API.Status.STABLE)
  public <T> CompletionStage<T> queryAfter(PersistenceId entity, long sequenceNr, Query<T> query) {
    return StoppedNode.guard(
        view.system(),
        () -> {
          var applied = new CompletableFuture<Done>();
          var result =
              view.requests()
                  .inTime(applied.thenCompose(done -> query(query)), UnavailableException::new);
          result.whenComplete((value, failure) -> applied.cancel(false));
          new AwaitedWrite(view, entity.id(), sequenceNr, applied).start();
          return result;
        });
  }

  /** Returns whether this node is the view's writer, and makes no progress. */
  @API(status = API.Status.INTERNAL)
  public boolean isStalled() {
    return view.stall().reason().isPresent();
  }

  /**
   * Returns the current state. Fails with {@link UnavailableException} if the database or the
   * journal does.
   */
  @API(status = API.Status.STABLE)
  public CompletionStage<Status> status() {
    return StoppedNode.guard(
        view.system(),
        () -> {
          var status =
              view.status(SystemMaterializer.get(view.system()).materializer())
                  .exceptionally(
                      e -> {
                        throw view.requests()
                            .failure(Callbacks.cause(e), UnavailableException::new);
                      });
          return view.requests().inTime(status, UnavailableException::new);
        });
  }

  /**
   * Returns the dead letters of all generations. Its {@code drop} also skips an event that is still
   * retried, given the id from the log or from {@link Status#problem}.
   */
  @API(status = API.Status.STABLE)
  public DeadLetters deadLetterQueue() {
    return new ViewDeadLetters(view);
  }

  /**
   * Rebuilds the view from the first event, while the current generation keeps serving. Does
   * nothing if a rebuild is in progress.
   *
   * @return completes when the rebuild is recorded, so that it resumes after a crash
   */
  public CompletionStage<Done> rebuild() {
    return StoppedNode.guard(view.system(), () -> rebuilder.apply(false));
  }

  /**
   * Rebuilds the view from the events that the journal has now, in place of any rebuild in
   * progress. Unlike {@link #rebuild}, the new generation takes over even if it has fewer events
   * than the current one, which serves queries until then. Use it when the journal rejects the
   * view's offset, or was replaced, restored or truncated.
   *
   * @return completes when the reset is recorded, so that it resumes after a crash
   */
  public CompletionStage<Done> reset() {
    return StoppedNode.guard(view.system(), () -> rebuilder.apply(true));
  }

  /** Returns the generations of the view, oldest first. */
  public CompletionStage<List<Generation>> generations() {
    return StoppedNode.guard(
        view.system(),
        () -> {
          CompletionStage<List<Generation>> all =
              view.runners().sql(view.runners().operators, view.database()::all);
          return view.isOfExtension()
              ? view.requests().inTime(all, UnavailableException::new)
              : all;
        });
  }
}
