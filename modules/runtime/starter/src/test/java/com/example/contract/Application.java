package com.example.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.core.Wire;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaService;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** One incarnation of a node that passes the same function to every {@link Kind} of work. */
final class Application {
  interface Observer {
    /** The function under test. */
    String call(Kind kind, String item);

    void finished(Kind kind, String item, String outcome);
  }

  /** An item's second event is handled only once Troupe is done with its first. */
  record Event(String item, boolean second) implements Wire {}

  static final String DONE = "DONE";
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private final ActorSystem<?> system;
  private final Observer observer;
  private final Map<Kind, Sagas<String>> sagas = new EnumMap<>(Kind.class);
  private final List<CompletableFuture<String>> requests = new ArrayList<>();
  private final JobQueue<String> jobs;
  private final Cancellable worker;
  private final ReadModel view;

  Application(ActorSystem<?> system, DataSource database, Observer observer) {
    this.system = system;
    this.observer = observer;
    var transactions = Transactions.get(system);
    transactions.service(
        "service",
        String.class,
        SagaService.blocking((call, item) -> observer.call(Kind.SERVICE, item)));
    transactions
        .participant("participant", String.class, String.class)
        .statePer(item -> item, "")
        .action("call", (state, item) -> observer.call(Kind.PARTICIPANT, item))
        .compensation("undo", (state, item) -> "")
        .start();
    saga(Kind.SERVICE, flow -> flow.step(Step.of("service", "call")).asPivot());
    saga(Kind.PARTICIPANT, flow -> flow.step(Step.of("participant", "call").undoneBy("undo")));
    saga(
        Kind.STEP,
        flow ->
            flow.step("call", String.class, it -> observer.call(Kind.STEP, it.data()))
                .compensatedBy((it, result) -> assertThat(result).isPresent()));
    saga(
        Kind.COMPENSATION,
        flow -> {
          flow.step("call", it -> {})
              .compensatedBy((it, none) -> observer.call(Kind.COMPENSATION, it.data()));
          flow.check("refuse", it -> false);
        });

    jobs = CoordinationService.get(system).jobQueue("jobs", String.class).withConcurrency(2);
    worker = startWorker();
    transactions
        .outbox("send", Event.class)
        .tag("events")
        .handle((message, it) -> handle(Kind.SEND, it));
    transactions
        .outbox("map", Event.class)
        .tag("events")
        .map(
            Event.class,
            it -> it.second() || observer.call(Kind.MAP, it.item()) != null ? it : null)
        .handle(
            (message, it) -> {
              if (it.second()) {
                handle(Kind.MAP, it);
              }
            });
    view =
        transactions
            .view("events")
            .create("CREATE TABLE items (item VARCHAR(20) UNIQUE)")
            .on(
                Event.class,
                "INSERT INTO items VALUES (?)",
                it -> Collections.singletonList(handle(Kind.VIEW_EVENT, it)))
            .start(database);
  }

  private void saga(Kind kind, Consumer<SagaFlow<String>> steps) {
    var flow = new SagaFlow<>(kind.name(), 1, String.class);
    steps.accept(flow);
    sagas.put(kind, Transactions.get(system).sagas(flow));
  }

  private Cancellable startWorker() {
    return jobs.handle(
        job -> {
          observer.call(Kind.JOB, job.payload());
          observer.finished(Kind.JOB, job.payload(), DONE);
        });
  }

  private String handle(Kind kind, Event event) {
    if (!event.second()) {
      return observer.call(kind, event.item());
    }
    observer.finished(kind, event.item(), DONE);
    return null;
  }

  /** Completes when the node can serve every kind of work. */
  CompletionStage<?> ready() {
    return view.query((connection, generation) -> true)
        .thenCompose(any -> jobs.deadLetterQueue().list(1));
  }

  /** Gives the item to every kind of work. */
  void submit(String item) {
    runSagas(item);
    jobs.enqueue(item);
    system.systemActorOf(new Entity(item), "entity-" + item, Props.empty()).tell(item);
    await(
        Kind.VIEW_QUERY,
        item,
        view.query((connection, generation) -> observer.call(Kind.VIEW_QUERY, item)));
    await(
        Kind.LOCK,
        item,
        CoordinationService.get(system)
            .callWithLock(item, TIMEOUT, lock -> observer.call(Kind.LOCK, item)));
  }

  void runSagas(String item) {
    sagas.forEach(
        (kind, it) ->
            it.run(item, item, TIMEOUT)
                .thenAccept(saga -> observer.finished(kind, item, saga.status().name())));
  }

  private void await(Kind kind, String item, CompletionStage<String> request) {
    requests.add(request.toCompletableFuture());
    request.whenComplete((value, e) -> observer.finished(kind, item, e == null ? DONE : "FAILED"));
  }

  /** Cancels the item's sagas, all requests and the worker. An event cannot be cancelled. */
  CompletionStage<?> cancel(String item) {
    requests.forEach(it -> it.cancel(true));
    worker.cancel();
    startWorker();
    return CompletableFuture.allOf(
        sagas.values().stream()
            .map(it -> it.cancel(item, "test").toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  private static final class Entity extends EventSourcedBehavior<String, Event, Integer> {
    Entity(String item) {
      super(PersistenceId.of("entity", item));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<String, Event, Integer> commandHandler() {
      return (state, item) ->
          Effect().persist(List.of(new Event(item, false), new Event(item, true)));
    }

    @Override
    public EventHandler<Integer, Event> eventHandler() {
      return (state, event) -> state;
    }

    @Override
    public Set<String> tagsFor(Event event) {
      return Set.of("events");
    }
  }
}
