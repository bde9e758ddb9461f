package dev.troupe.transactions;

import dev.troupe.transactions.calls.NodeCalls;
import dev.troupe.transactions.cqrs.Projection;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.cqrs.ViewBuilder;
import dev.troupe.transactions.outbox.OutboxBuilder;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.typedsaga.LateSuccessSender;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaInventory;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.SagaRegistry;
import dev.troupe.transactions.typedsaga.SagaService;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.OptionalInt;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apiguardian.api.API;

/**
 * The Pekko extension for sagas, outboxes and views. Thread-safe.
 *
 * <p>Start each of them on every node that may run it, when the node starts. If the nodes share a
 * journal, each name runs once, and sagas and participants spread over those nodes. Otherwise each
 * node runs its own outboxes and views, and sagas need a single node. Starting a name again returns
 * a handle to the running one.
 *
 * <p>Each name is coordinated by the oldest node that has started it. So nodes can run different
 * names, and a release can add or remove one. If you set {@code pekko.cluster.singleton.role} or
 * {@code use-lease}, each name runs as a cluster singleton instead, and every eligible node must
 * start it. If the journal fails, the affected actor is restarted with backoff.
 */
@API(status = API.Status.STABLE)
public final class Transactions implements Extension {

  /**
   * Named in {@code troupe.conf}, so that a build without sagas reports the unfinished ones.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public static final class Id extends ExtensionId<Transactions> {
    private static final Id INSTANCE = new Id();

    private Id() {}

    /** Called by Pekko. */
    public static Id getInstance() {
      return INSTANCE;
    }

    @Override
    public Transactions createExtension(ActorSystem<?> system) {
      return new Transactions(system);
    }
  }

  private final Placement placement;
  private final SagaRegistry sagas;
  private final SagaInventory inventory;
  private NodeCalls calls;

  private Transactions(ActorSystem<?> system) {
    this.placement = new Placement(system);
    this.sagas = new SagaRegistry(placement);
    this.inventory = new SagaInventory(placement);
  }

  public static Transactions get(ActorSystem<?> system) {
    return Id.INSTANCE.apply(system);
  }

  /** Returns what counts the unfinished sagas for operators. */
  @API(status = API.Status.INTERNAL)
  public SagaInventory inventory() {
    return inventory;
  }

  /**
   * Starts the orchestrator of one kind of saga.
   *
   * @param definition the version of the sagas that this node's callers start
   * @param others versions that this node runs but does not start: earlier ones that have
   *     unfinished sagas, and the next one, so that a rollback to this release strands nothing
   */
  public <T> Sagas<T> sagas(Class<T> data, SagaDefinition definition, SagaDefinition... others) {
    return sagas.start(
        calls(), data, Stream.concat(Stream.of(definition), Stream.of(others)).toList());
  }

  /** Starts the orchestrator of a flow, with other versions from {@link SagaFlow#build}. */
  public <T> Sagas<T> sagas(SagaFlow<T> flow, SagaDefinition... others) {
    return sagas(flow.dataType(), flow.build(), others);
  }

  /**
   * Returns a handle to sagas that other members of the cluster run. This node needs neither their
   * code nor a journal.
   *
   * @param version of the sagas that the handle starts. A start is unavailable until a node has
   *     been deployed that starts this version itself
   */
  public <T> Sagas<T> remoteSagas(String name, int version, Class<T> data) {
    return sagas.remote(name, version, data);
  }

  /** Returns a builder for a participant whose state Troupe stores, so each step applies once. */
  public <T, S> SagaParticipant.Builder<T, S> participant(
      String name, Class<T> data, Class<S> state) {
    return new SagaParticipant.Builder<>(placement, name, data, state);
  }

  /** Starts a participant that calls your own entities or another service. */
  public <T> void service(String name, Class<T> data, SagaService<T> service) {
    SagaService.start(placement.system(), calls(), name, data, OptionalInt.empty(), service);
  }

  /**
   * Starts a service with at most this many open calls on this node, instead of {@code
   * troupe.saga.concurrency}.
   */
  public <T> void service(String name, Class<T> data, int concurrency, SagaService<T> service) {
    SagaService.start(
        placement.system(), calls(), name, data, OptionalInt.of(concurrency), service);
  }

  private synchronized NodeCalls calls() {
    if (calls == null) {
      calls = new NodeCalls(placement, new LateSuccessSender(placement)::send);
    }
    return calls;
  }

  /**
   * Returns a builder for an outbox that publishes the events of this type, and skips others.
   *
   * @param name a stable name, under which the outbox stores its offset; also the default tag
   */
  public <E> OutboxBuilder<E> outbox(String name, Class<E> events) {
    return OutboxBuilder.of(placement, name, events);
  }

  /**
   * Returns a builder for a view that is defined by SQL statements.
   *
   * @param name see {@link Projection#name}; also the default tag
   */
  public ViewBuilder view(String name) {
    return new ViewBuilder(placement, name);
  }

  /** Starts a view. If the nodes share a journal, they must also share the database. */
  public ReadModel view(DataSource database, Projection projection, Projection... older) {
    return ReadModel.start(placement, false, database, projection, older);
  }
}
