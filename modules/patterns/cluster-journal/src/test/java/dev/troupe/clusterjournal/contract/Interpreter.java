package dev.troupe.clusterjournal.contract;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.contract.Program.Command;
import dev.troupe.clusterjournal.contract.Program.DeleteState;
import dev.troupe.clusterjournal.contract.Program.Inspect;
import dev.troupe.clusterjournal.contract.Program.Lookup;
import dev.troupe.clusterjournal.contract.Program.Mode;
import dev.troupe.clusterjournal.contract.Program.Persist;
import dev.troupe.clusterjournal.contract.Program.Query;
import dev.troupe.clusterjournal.contract.Program.Request;
import dev.troupe.clusterjournal.contract.Program.Shape;
import dev.troupe.clusterjournal.contract.Program.StateIds;
import dev.troupe.clusterjournal.contract.Program.Step;
import dev.troupe.clusterjournal.contract.Program.Then;
import dev.troupe.clusterjournal.contract.Program.Upsert;
import dev.troupe.clusterjournal.contract.Program.Value;
import dev.troupe.journal.query.Queries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;

/** Runs one program on one set of plugins, which other programs use at the same time. */
final class Interpreter {

  /**
   * What a step has seen.
   *
   * @param portable must be equal on all plugins
   * @param extended what JDBC lacks or does differently; must be equal on all of Troupe's plugins
   */
  record Observation(String portable, String extended) {

    static Observation of(Object portable) {
      return new Observation(portable.toString(), "");
    }
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final ExtendedActorSystem system;
  private final Plugins plugins;
  private final String entityType;
  private final Program program;
  private final Entities entities;
  private final QueryRunner queries;
  private final DurableStateUpdateStore<Object> states;
  private final Set<String> deletedStates = new TreeSet<>();
  private final List<Observation> observations = new ArrayList<>();
  private boolean hasFailed;

  /**
   * @param entityType the prefix of the program's persistence ids
   */
  Interpreter(ExtendedActorSystem system, Plugins plugins, String entityType, Program program) {
    this.system = system;
    this.plugins = plugins;
    this.entityType = entityType;
    this.program = program;
    this.entities = new Entities(system, plugins, plugins.journal() + entityType);
    this.queries = new QueryRunner(system, plugins, entityType);
    this.states = plugins.stateStore(system);
  }

  List<Observation> observations() {
    return observations;
  }

  boolean hasNext() {
    return !hasFailed && observations.size() < program.steps().size();
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** Runs the next step. A failure is an observation too, and ends the program. */
  CompletableFuture<Void> next() {
    Step step = program.steps().get(observations.size());
    var result = completedStage(step).thenCompose(this::run).toCompletableFuture();
    Runnable expire = () -> result.completeExceptionally(new TimeoutException("no reply"));
    var timer = system.scheduler().scheduleOnce(TIMEOUT, expire, system.dispatcher());
    return result
        .whenComplete((seen, failure) -> timer.cancel())
        .exceptionally(this::failed)
        .thenAccept(observations::add);
  }

  private Observation failed(Throwable failure) {
    hasFailed = true;
    return Observation.of(failure instanceof CompletionException ? failure.getCause() : failure);
  }

  private String id(String name) {
    return entityType + "|" + name;
  }

  private CompletionStage<Observation> run(Step step) {
    return switch (step) {
      case Command(var name, var requests, var then) ->
          entities
              .run(id(name), requests.stream().map(this::withTypeTag).toList(), then)
              .thenApply(Observation::of);
      case Inspect(var name, long maxSnapshot, long to, long max) -> {
        var snapshots = SnapshotSelectionCriteria.create(maxSnapshot, Long.MAX_VALUE);
        yield entities
            .inspect(id(name), Recovery.create(snapshots, to, max))
            .thenApply(Observation::of);
      }
      case Lookup(var name, long sequenceNr) -> lookup(id(name), sequenceNr);
      case Upsert upsert -> upsert(upsert);
      case DeleteState(var name) -> deleteState(id(name));
      case StateIds all -> queries.stateIds();
      case Query query -> queries.run(query, id(query.id()), () -> writeDuring(query));
    };
  }

  /** JDBC has no queries by slice, so the reference finds an entity type's events by this tag. */
  private Request withTypeTag(Request request) {
    if (request instanceof Persist(var mode, int count, var values, var tags) && !tags.isEmpty()) {
      var more = new ArrayList<>(tags);
      more.add(entityType);
      return new Persist(mode, count, values, more);
    }
    return request;
  }

  private CompletionStage<Observation> writeDuring(Query query) {
    var value = new Value(Shape.PLAIN, -observations.size(), 0);
    var persist = new Persist(Mode.PERSIST, 1, List.of(value), List.of(query.tag()));
    return run(
        switch (query.kind()) {
          case STATES_BY_TAG, STATES_BY_SLICE -> new Upsert(query.id(), 1, value, query.tag());
          default -> new Command(query.id(), List.of(persist), Then.AWAIT_REPLIES);
        });
  }

  private CompletionStage<Observation> lookup(String id, long sequenceNr) {
    if (plugins.isReference()) {
      return completedStage(Observation.of(""));
    }
    Queries journal = plugins.query(Queries.class, system);
    return journal
        .loadEnvelope(id, sequenceNr)
        .thenApply(found -> found.sequenceNr() + "=" + ScriptedActor.describe(found.getEvent()))
        .exceptionally(failure -> failure.getCause().getClass().getSimpleName())
        .thenCombine(
            journal.timestampOf(id, sequenceNr), (event, time) -> event + " " + time.isPresent())
        .thenCombine(
            journal.currentLastSequenceNumberByPersistenceId(id),
            (seen, highest) -> new Observation("", seen + " " + highest));
  }

  private CompletionStage<Observation> upsert(Upsert step) {
    String id = id(step.id());
    return states
        .getObject(id)
        .thenCompose(
            before -> {
              // Without a value, the revision that would be stale differs between the stores.
              int offset =
                  step.revisionOffset() == 0 && before.value().isEmpty()
                      ? 2
                      : step.revisionOffset();
              long revision = before.revision() + offset;
              return observe(id, write(id, revision, step));
            });
  }

  /** JDBC throws if the state cannot be serialized; the others must return a failed stage. */
  private CompletionStage<Done> write(String id, long revision, Upsert step) {
    Supplier<CompletionStage<Done>> upsert =
        () -> states.upsertObject(id, revision, step.state().payload(), step.tag());
    return plugins.isReference() ? completedStage(upsert).thenCompose(Supplier::get) : upsert.get();
  }

  /** JDBC expects the stored revision where Pekko passes the next one, so it gets none. */
  @SuppressWarnings("deprecation")
  private CompletionStage<Observation> deleteState(String id) {
    deletedStates.add(id);
    return plugins.isReference()
        ? observe(id, states.deleteObject(id))
        : states
            .getObject(id)
            .thenCompose(before -> observe(id, states.deleteObject(id, before.revision() + 1)));
  }

  private CompletionStage<Observation> observe(String id, CompletionStage<Done> write) {
    return write
        .handle((done, failure) -> failure == null ? "written" : "failed")
        .thenCompose(outcome -> states.getObject(id).thenApply(now -> describe(id, outcome, now)));
  }

  /** JDBC's revisions start again after a deletion. */
  private Observation describe(String id, String outcome, GetObjectResult<Object> state) {
    Optional<String> value = state.value().map(ScriptedActor::describe);
    String revision = " at revision " + state.revision();
    return new Observation(
        outcome + " " + value + (deletedStates.contains(id) ? "" : revision), revision);
  }
}
