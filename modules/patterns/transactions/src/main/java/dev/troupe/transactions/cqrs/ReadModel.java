package dev.troupe.transactions.cqrs;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import dev.troupe.transactions.cqrs.Projector.Rebuild;
import dev.troupe.transactions.cqrs.Projector.RequestRebuild;
import dev.troupe.transactions.placement.Placement;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import javax.sql.DataSource;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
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

  private final Generations generations;
  private final Blocking blocking;

  /** Requests a rebuild; the argument says whether it is a reset. */
  private final Function<Boolean, CompletionStage<Done>> rebuilder;

  private ReadModel(
      Generations generations,
      Blocking blocking,
      Function<Boolean, CompletionStage<Done>> rebuilder) {
    this.generations = generations;
    this.blocking = blocking;
    this.rebuilder = rebuilder;
  }

  /**
   * Starts updating a view from the offset in the database, in a watched child of the calling
   * actor. Only one process at a time may do so for one view and database.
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
    var versions = versions(projection, older);
    var settings = CqrsSettings.from(context.getSystem().settings().config());
    var generations = new Generations(database, projection);
    var blocking = Blocking.of(context.getSystem());
    var projector =
        context.spawn(
            Projector.create(node, "", settings, generations, versions, blocking),
            "view-" + projection.name());
    context.watch(projector);
    return new ReadModel(
        generations,
        blocking,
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
      Placement placement, DataSource database, Projection projection, Projection... older) {
    return start(placement, false, database, projection, older);
  }

  static ReadModel start(
      Placement placement,
      boolean isPerNode,
      DataSource database,
      Projection projection,
      Projection... older) {
    var system = placement.system();
    var node = Troupe.get(system).node();
    var settings = CqrsSettings.from(placement.configWithReadJournal("troupe.cqrs.read-journal"));
    var generations = new Generations(database, projection);
    var blocking = Blocking.of(system);
    String copy = isPerNode ? "@" + node.id() : "";
    var behavior =
        Projector.create(node, copy, settings, generations, versions(projection, older), blocking);
    String name = "view-" + projection.name();
    var projector =
        isPerNode ? placement.onThisNode(name, behavior) : placement.oncePerJournal(name, behavior);
    var asks = Asks.get(system);
    return new ReadModel(
        generations,
        blocking,
        isReset ->
            Placement.orFail(
                asks.<Projector.Message, Done>ask(
                    projector, it -> new RequestRebuild(isReset, it), Duration.ofMinutes(1)),
                "view '" + projection.name() + "'",
                OutcomeUnknownException::new));
  }

  private static TreeMap<Integer, Projection> versions(Projection projection, Projection... older) {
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
    return versions;
  }

  /**
   * Runs a query on the serving generation.
   *
   * @return fails with {@link NotBuiltException} until the first generation is built
   */
  public <T> CompletionStage<T> query(Query<T> query) {
    return blocking.call(() -> generations.read(query));
  }

  /**
   * Rebuilds the view from the first event, while the current generation keeps serving. Does
   * nothing if a rebuild is in progress.
   *
   * @return completes when the rebuild is recorded, so that it resumes after a crash
   */
  public CompletionStage<Done> rebuild() {
    return rebuilder.apply(false);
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
    return rebuilder.apply(true);
  }

  /** Returns the generations of the view, oldest first. */
  public CompletionStage<List<Generation>> generations() {
    return blocking.call(generations::all);
  }
}
