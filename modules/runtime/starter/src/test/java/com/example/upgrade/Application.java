package com.example.upgrade;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.Troupe;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Signal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.h2.jdbcx.JdbcConnectionPool;

/**
 * One node. {@code /FEATURE/ID} writes an id through a feature, and {@code /FEATURE} lists its ids.
 */
public final class Application {

  /** Until this file exists, no saga whose id ends in 0 passes its pivot. */
  static final String GATE = "gate";

  /** The size of a job's payload in the queue "backlog". */
  static final int BACKLOG_JOB_BYTES = 4_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int ENTITIES = 4;

  record Item(String id) {}

  record Append(String id) implements RecordMachine.Command<Ids, String> {
    @Override
    public RecordMachine.Result<Ids, String> applyTo(Ids state) {
      return new RecordMachine.Result<>(state.with(id), id);
    }
  }

  record Read() implements RecordMachine.Query<Ids, Ids> {
    @Override
    public Ids answer(Ids state) {
      return state;
    }
  }

  private final ActorSystem<?> system = ActorSystem.create(Behaviors.empty(), "upgrade");
  private final String host = system.address().getHost().orElseThrow();
  private final Map<String, Function<String, CompletionStage<?>>> writes = new TreeMap<>();
  private final Map<String, Callable<List<String>>> reads = new TreeMap<>();

  private Application() {}

  /** Takes the HTTP port. All nodes share the working directory. */
  public static void main(String[] args) throws IOException {
    var node = new Application();
    node.startEntities();
    node.startGroups();
    node.startBacklog();
    node.startSagas();
    node.startApprovals();
    node.startOutboxAndView();
    node.reads.put("problems", () -> await(JournalAdmin.get(node.system).status()).problems());
    node.reads.put("levels", node::levels);
    node.reads.put("saga-names", node::sagaNames);
    node.reads.put(
        "max-level",
        () ->
            List.of(
                node.system
                    .settings()
                    .config()
                    .getString("troupe.replicated-log.max-feature-level")));
    node.reads.put("persistence-ids", node::persistenceIds);
    var server = HttpServer.create(new InetSocketAddress(node.host, Integer.parseInt(args[0])), 0);
    server.createContext("/", node::serve);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  /** Asks all shards for their versions, as {@code troupe saga versions} does. */
  private List<String> sagaNames() {
    var report = await(Transactions.get(system).inventory().report());
    return report.rows().stream().map(it -> it.name()).toList();
  }

  private void startEntities() {
    ClusterSharding.get(system).init(Entity.of(Register.KEY, it -> new Register(it.getEntityId())));
    writes.put("entities", id -> register(Integer.parseInt(id) % ENTITIES, Optional.of(id)));
    reads.put(
        "entities",
        () ->
            IntStream.range(0, ENTITIES)
                .boxed()
                .flatMap(it -> await(register(it, Optional.empty())).all().stream())
                .toList());
  }

  private CompletionStage<Ids> register(int number, Optional<String> add) {
    return ClusterSharding.get(system)
        .entityRefFor(Register.KEY, "r" + number)
        .ask(replyTo -> new Register.Request(add, replyTo), TIMEOUT);
  }

  private void startGroups() {
    var machine = Consensus.get(system).stateMachine("machine", Ids.NONE, Append.class, Read.class);
    writes.put("machine", id -> machine.submit(new Append(id)));
    reads.put("machine", () -> await(machine.query(new Read())).all());

    var keys = CoordinationService.get(system).keys(Ids.class);
    writes.put("keys", id -> keys.update("ids", before -> before.orElse(Ids.NONE).with(id)));
    reads.put("keys", () -> await(keys.get("ids")).value().orElseThrow().all());

    var jobs = CoordinationService.get(system).jobQueue("jobs", Item.class);
    jobs.process(attempt -> deliver("jobs", attempt.payload().id()));
    writes.put("jobs", id -> jobs.enqueue(new Item(id)));
    reads.put("jobs", () -> delivered("jobs"));
  }

  /**
   * These jobs have idempotency keys, and only a node that starts after the gate has opened runs
   * them.
   */
  private void startBacklog() {
    var backlog = CoordinationService.get(system).jobQueue("backlog", String.class);
    if (Files.exists(Path.of(GATE))) {
      backlog
          .withConcurrency(8)
          .process(job -> deliver("backlog", job.payload().strip() + " " + job.jobId()));
    }
    writes.put("backlog", id -> backlog.enqueue(id, id + " ".repeat(BACKLOG_JOB_BYTES)));
    var first = new Job.Browse("backlog", false, 0, 1);
    reads.put(
        "next-in-backlog",
        () ->
            await(CoordinationService.get(system).ask(first)).jobs().stream()
                .map(Job.Details::payload)
                .toList());
    // An id is listed once for each job that had it.
    reads.put(
        "backlog",
        () -> delivered("backlog").stream().map(it -> it.substring(0, it.indexOf(' '))).toList());
  }

  private void startSagas() {
    var transactions = Transactions.get(system);
    for (String name : List.of("participant", "first-step", "last-step")) {
      var participant =
          transactions
              .participant(name, Item.class, Ids.class)
              .statePer(item -> "all", Ids.NONE)
              .action(name, (ids, item) -> ids.with(item.id()))
              .compensation("undo", (ids, item) -> ids.with(item.id()))
              .start();
      writes.put(name, id -> participant.perform(id, name, new Item(id)));
      reads.put(name, () -> await(participant.state("all")).all());
    }
    transactions.service("gate", Item.class, (call, item) -> passGate(item));
    var sagas =
        transactions.sagas(
            Item.class,
            SagaDefinition.named("order", 1)
                .step(Step.of("first-step", "first-step").undoneBy("undo"))
                .pivot(Step.of("gate", "pass"))
                .step(Step.of("last-step", "last-step"))
                .build());
    writes.put("sagas", id -> sagas.start(id, new Item(id)));
    reads.put(
        "sagas",
        () -> {
          var found = new TreeMap<String, CompletionStage<Optional<Saga.Standing>>>();
          reads.get("last-step").call().forEach(id -> found.put(id, sagas.find(id)));
          found.values().removeIf(it -> await(it).orElseThrow().status() != SagaStatus.COMPLETED);
          return List.copyOf(found.keySet());
        });
  }

  /**
   * Sagas whose ids end in 1 are parked, and the others wait. Reading the list lets all continue.
   */
  private void startApprovals() {
    var approval = new Signal<>("approval", Boolean.class);
    var flow = new SagaFlow<>("approval", 1, Item.class);
    flow.run("request", it -> deliver("requested", it.data().id())).leavingNothing();
    flow.await(approval, Duration.ofDays(1)).onlyIf(it -> !it.data().id().endsWith("1"));
    flow.run(
            "ship",
            it ->
                Files.exists(Path.of(GATE))
                    ? deliver("shipped", it.data().id())
                    : CompletableFuture.failedStage(new IOException("the gate is closed")))
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), TIMEOUT)
        .asPivot();
    var sagas = Transactions.get(system).sagas(flow);
    writes.put("approvals", id -> sagas.start(id, new Item(id)));
    reads.put(
        "approvals",
        () -> {
          var open = new ArrayList<>(delivered("requested"));
          if (Files.exists(Path.of("shipped"))) {
            open.removeAll(delivered("shipped"));
          }
          open.stream()
              .<CompletionStage<?>>map(
                  id ->
                      id.endsWith("1")
                          ? sagas.deadLetterQueue().retry(id)
                          : sagas.signal(id, approval, true))
              .toList()
              .forEach(Application::await);
          return Files.readAllLines(Path.of("shipped"));
        });
  }

  private CompletionStage<Item> passGate(Item item) {
    return item.id().endsWith("0") && !Files.exists(Path.of(GATE))
        ? Patterns.after(Duration.ofSeconds(1), system, () -> passGate(item))
        : CompletableFuture.completedStage(item);
  }

  private void startOutboxAndView() {
    var transactions = Transactions.get(system);
    transactions
        .outbox("outbox", Register.Added.class)
        .tag(Register.TAG)
        .forEach((message, added) -> deliver("outbox", added.id()));
    reads.put("outbox", () -> delivered("outbox"));

    String url = "jdbc:h2:./view-%s;WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE".formatted(host);
    var view =
        transactions
            .view("ids")
            .tag(Register.TAG)
            .create("CREATE TABLE ids (id VARCHAR(20))")
            .on(Register.Added.class, "INSERT INTO ids VALUES (?)", it -> List.of(it.id()))
            .startOnThisNode(JdbcConnectionPool.create(url, "", ""));
    reads.put(
        "view",
        () ->
            await(
                view.query(
                    (connection, generation) -> {
                      var ids = new ArrayList<String>();
                      try (var query = connection.createStatement();
                          var rows = query.executeQuery("SELECT id FROM ids ORDER BY id")) {
                        while (rows.next()) {
                          ids.add(rows.getString(1));
                        }
                      }
                      return ids;
                    })));
  }

  private static CompletionStage<?> deliver(String file, String id) {
    try {
      Files.write(Path.of(file), List.of(id), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      return CompletableFuture.completedStage(id);
    } catch (IOException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  /** Jobs and messages are delivered at least once, so their receiver ignores duplicates. */
  private static List<String> delivered(String file) throws IOException {
    return Files.readAllLines(Path.of(file)).stream().distinct().toList();
  }

  /** Returns the distinct feature levels of this node's members. */
  private List<String> levels() {
    var node = Troupe.get(system).node();
    var levels = new ArrayList<String>();
    for (var group : await(JournalAdmin.get(system).status()).groups()) {
      var member =
          node.discovery().peers(ReplicatedLog.key(group.name())).find(node.id()).orElseThrow();
      CompletionStage<ReplicatedLog.Reply> reply =
          AskPattern.ask(
              member, to -> new ReplicatedLog.GetStatus(0, to), TIMEOUT, system.scheduler());
      levels.add(String.valueOf(((ReplicatedLog.Status) await(reply)).members().featureLevel()));
    }
    return levels.stream().distinct().toList();
  }

  private List<String> persistenceIds() {
    return await(
        PersistenceQuery.get(system)
            .getReadJournalFor(CurrentPersistenceIdsQuery.class, "troupe.cluster-read-journal")
            .currentPersistenceIds()
            .runWith(Sink.<String>seq(), system));
  }

  private void serve(HttpExchange exchange) throws IOException {
    String[] path = exchange.getRequestURI().getPath().substring(1).split("/");
    int status = 200;
    String body = "";
    try {
      if (path.length == 1) {
        body = String.join("\n", reads.get(path[0]).call());
      } else {
        await(writes.get(path[0]).apply(path[1]));
      }
    } catch (Exception e) {
      status = 503;
      body = e.toString();
    }
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
