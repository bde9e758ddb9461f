package dev.troupe.starter.sagas;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.ShardSurvey;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * A simulated application with {@code troupe.conf}. An order takes stock, awaits its approval and
 * ships.
 */
final class Shop implements AutoCloseable {
  static final Signal<Boolean> APPROVAL = new Signal<>("approval", Boolean.class);
  static final int ARTICLES = 100;

  /** Makes a few hundred orders enough to use the journal's rows or pages in every way. */
  static final String SMALL_HEAP =
      "troupe.saga { shards = 2, max-resident-sagas = 4, max-resident-keys = 2, snapshot-every = 50 }\n";

  static final String LEVEL = "troupe.replicated-log.max-feature-level = ";

  final Simulation sim;
  IntFunction<CompletionStage<?>> shipping = CompletableFuture::completedStage;

  Shop(long seed, int nodes, String settings) {
    String voters = List.of("n1", "n2", "n3").subList(0, nodes).toString();
    sim =
        Simulation.seeded(seed)
            .config(
                "include required(classpath(\"troupe.conf\"))\ntroupe.voters = %1$s, troupe.cluster-journal.nodes = %1$s\nshop { closed = off, thanks = off }\n%2$s"
                    .formatted(voters, settings))
            .allowFailure(JournalFailureException.class)
            .nodes(
                nodes,
                node ->
                    Behaviors.setup(
                        context -> {
                          if (!context.getSystem().settings().config().getBoolean("shop.closed")) {
                            stock(context.getSystem());
                            orders(context.getSystem());
                          }
                          return Behaviors.empty();
                        }))
            .start();
    awaitCluster();
  }

  void awaitCluster() {
    sim.eventually(ofMinutes(2), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(10));
  }

  static SagaParticipant<Integer, Integer> stock(ActorSystem<?> system) {
    return Transactions.get(system)
        .participant("stock", Integer.class, Integer.class)
        .statePer(order -> "article-" + order % ARTICLES, 0)
        .action("take", (taken, order) -> taken + 1)
        .compensation("return", (taken, order) -> taken - 1)
        .start();
  }

  Sagas<Integer> orders(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step(Step.of("stock", "take").undoneBy("return"));
    flow.await(APPROVAL, ofDays(30));
    flow.run("ship", it -> shipping.apply(it.data()))
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofMinutes(5))
        .asPivot();
    if (system.settings().config().getBoolean("shop.thanks")) {
      flow.step("thank", it -> {});
    }
    return Transactions.get(system).sagas(flow);
  }

  /** UTF-8 and Java's strings order these prefixes differently. */
  static String key(int order) {
    return List.of("a", "\uff21", "\ud83d\ude00").get(order % 3) + order;
  }

  <T> T await(Function<ActorSystem<?>, CompletionStage<T>> request) {
    return each(0, 1, (system, any) -> request.apply(system)).getFirst();
  }

  /** Makes one request for each number from the first node, 16 at a time. */
  <T> List<T> each(
      int from, int to, BiFunction<ActorSystem<?>, Integer, CompletionStage<T>> request) {
    var results = new CompletableFuture<List<T>>();
    sim.node("n1")
        .call(
            "requests",
            system ->
                Source.range(from, to - 1)
                    .mapAsync(16, it -> request.apply(system, it))
                    .runWith(Sink.seq(), system)
                    .handle(
                        (all, failure) ->
                            failure == null
                                ? results.complete(all)
                                : results.completeExceptionally(failure)));
    sim.eventually(ofMinutes(10), "all replies", results::isDone);
    return results.join();
  }

  void place(int from, int to) {
    each(from, to, (system, it) -> orders(system).start(key(it), it));
    sim.runFor(ofSeconds(1));
  }

  void approve(int from, int to) {
    each(from, to, (system, it) -> orders(system).signal(key(it), APPROVAL, true));
    sim.runFor(ofSeconds(1));
  }

  /** Returns the statuses of those orders that exist. */
  List<SagaStatus> statuses(int from, int to) {
    return each(from, to, (system, it) -> orders(system).find(key(it))).stream()
        .flatMap(Optional::stream)
        .map(Saga.Standing::status)
        .toList();
  }

  List<Integer> taken() {
    return each(0, ARTICLES, (system, it) -> stock(system).state("article-" + it));
  }

  List<Saga.Summary> list() {
    var all = new ArrayList<Saga.Summary>();
    Saga.Page page;
    do {
      var after = all.reversed().stream().findFirst().map(Saga.Summary::id);
      page =
          await(
              it ->
                  Asks.get(it)
                      .<Saga.Command, Saga.Page>ask(
                          orders(it).orchestrator(),
                          replyTo -> new Saga.ListSagas(Optional.empty(), after, 37, replyTo),
                          ofSeconds(30)));
      all.addAll(page.sagas());
    } while (page.more());
    assertThat(page.counts().values().stream().mapToLong(it -> it).sum()).isEqualTo(all.size());
    return all;
  }

  /** Crashes all nodes, and restarts them later with further settings. */
  void restartAfter(Duration outage, String settings) {
    sim.nodes().forEach(SimulatedNode::crash);
    sim.runFor(outage)
        .nodes()
        .forEach(
            it -> {
              it.configure(settings);
              it.restart();
            });
    awaitCluster();
  }

  /** Leaves 98 orders finished, one parked, one shipping and 200 waiting. */
  void fill() {
    shipping =
        order ->
            switch (order) {
              case 0 -> CompletableFuture.failedStage(new IOException("no carrier"));
              case 1 -> new CompletableFuture<>();
              default -> CompletableFuture.completedStage(order);
            };
    place(0, 300);
    approve(0, 100);
    shipping = CompletableFuture::completedStage;
  }

  /**
   * Checks that all orders of {@link #fill} continue after a restart, and that none starts again.
   */
  void finish() {
    place(0, 300);
    assertThat(statuses(0, 1)).containsExactly(PARKED);
    sim.runFor(ofSeconds(10)); // until the sagas of an earlier release are counted
    var versions = await(it -> Sagas.versions(orders(it)));
    assertThat(versions).containsExactly(new ShardSurvey.Version(1, 201, 0, true));
    await(it -> orders(it).deadLetterQueue().retry(key(0)));
    approve(100, 200);
    assertThat(statuses(0, 200)).hasSize(200).containsOnly(COMPLETED);
    assertThat(taken()).containsOnly(3);
    restartAfter(ofDays(31), "");
    assertThat(statuses(200, 300)).hasSize(100).containsOnly(COMPENSATED);
    assertThat(taken()).containsOnly(2);
  }

  @Override
  public void close() {
    sim.close();
  }
}
