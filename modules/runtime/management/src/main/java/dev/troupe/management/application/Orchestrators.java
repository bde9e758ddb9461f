package dev.troupe.management.application;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.extension.Handles;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.application.SagaBodies.Versions;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.Summary;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.ShardSurvey;
import dev.troupe.transactions.typedsaga.SagaOperator;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Reaches the orchestrators that this node has started, and those on fixed owner nodes. */
public final class Orchestrators {

  /** The nodes that run the orchestrator of the low-level API, and the owner of each saga. */
  public record Owners(List<NodeId> nodes, Function<RequestKey, NodeId> ofSaga) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String WHO = "the orchestrator";
  private static final RequestFailed NO_REPLY =
      new RequestFailed(
          504, "the orchestrator did not reply in time: show the saga before you repeat a change");
  private static final RequestFailed NO_RESULT =
      new RequestFailed(
          503,
          "the orchestrator did not reply in time: nothing was done. Check the journal's status, and try again");
  private static final Comparator<Summary> BY_ID =
      Comparator.comparing((Summary saga) -> saga.id().client())
          .thenComparing(saga -> saga.id().sequence());

  private final ActorSystem<?> system;
  private final ActorClient actors;
  private final Optional<Owners> owners;
  private final SortedMap<String, Sagas<?>> started;

  Orchestrators(ActorSystem<?> system, NodeContext node, Optional<Owners> owners) {
    this.system = system;
    this.actors = new ActorClient(system, node, TIMEOUT);
    this.owners = owners;
    this.started = Handles.all(system, Sagas.class);
    owners.ifPresent(it -> it.nodes().forEach(owner -> actors.discover(Saga.KEY, owner)));
  }

  /** The extension's ids start with the definition's name and a colon. */
  Optional<Sagas<?>> handle(RequestKey id) {
    String[] parts = id.client().split(":", 2);
    return Optional.ofNullable(parts.length == 2 ? started.get(parts[0]) : null);
  }

  /** Sends a request that changes nothing. */
  <R> CompletionStage<R> query(RequestKey id, Function<ActorRef<R>, Saga.Command> request) {
    return handle(id)
        .map(it -> actors.ask(it.orchestrator(), WHO, request, NO_RESULT))
        .or(() -> owners.map(it -> actors.query(Saga.KEY, it.ofSaga().apply(id), WHO, request)))
        .orElseGet(() -> noSaga(id));
  }

  <R> CompletionStage<R> ask(RequestKey id, Function<ActorRef<R>, Saga.Command> request) {
    return handle(id)
        .map(it -> actors.ask(it.orchestrator(), WHO, request, NO_REPLY))
        .or(() -> owners.map(it -> actors.ask(Saga.KEY, it.ofSaga().apply(id), WHO, request)))
        .orElseGet(() -> noSaga(id));
  }

  private <R> CompletionStage<R> noSaga(RequestKey id) {
    return notFound(
        "there is no saga %s: this node has the definitions %s".formatted(id, started.keySet()));
  }

  private static <R> CompletionStage<R> notFound(String message) {
    return failedStage(new RequestFailed(404, message));
  }

  /** Returns a page of the sagas of all orchestrators, in the order of their ids. */
  CompletionStage<Page> page(Optional<SagaStatus> status, Optional<RequestKey> after, int limit) {
    if (started.isEmpty() && owners.isEmpty()) {
      return notFound("this node has started no sagas: use a node that has");
    }
    Function<ActorRef<Page>, Saga.Command> list =
        to -> new Saga.ListSagas(status, after, limit, to);
    var pages = new ArrayList<CompletionStage<Page>>();
    started.values().forEach(it -> pages.add(actors.ask(it.orchestrator(), WHO, list, NO_RESULT)));
    owners.ifPresent(
        it -> it.nodes().forEach(owner -> pages.add(actors.query(Saga.KEY, owner, WHO, list))));
    return ActorClient.all(pages).thenApply(all -> merged(all, limit));
  }

  /** Counts the failing and waiting sagas of the extension, and lists those in one condition. */
  CompletionStage<ShardSurvey> survey(ShardSurvey.Query query) {
    return ActorClient.all(operators().values().stream().map(it -> it.survey(query)).toList())
        .thenApply(
            all ->
                all.stream()
                    .reduce((sum, it) -> sum.plus(it, query.limit()))
                    .orElse(ShardSurvey.UNKNOWN));
  }

  SortedMap<String, SagaOperator> operators() {
    return Handles.all(system, SagaOperator.class);
  }

  /** Returns empty for a saga of the low-level orchestrator. */
  Optional<SagaOperator> operator(RequestKey id) {
    return handle(id)
        .filter(any -> id.sequence() == 1)
        .map(any -> operators().get(id.client().split(":", 2)[0]));
  }

  /** Returns the commands that apply to an unfinished saga. It never fails. */
  CompletionStage<RemediesBody> remedies(Saga.Standing saga) {
    Optional<SagaOperator> operator = operator(saga.id());
    if (operator.isEmpty()) {
      return completedStage(RemediesBody.ofLowLevel(saga));
    }
    String upgrading = "not all nodes are known to have feature level 5";
    return operator
        .get()
        .remedies(saga.id())
        .thenApply(
            it -> it.map(RemediesBody::of).orElseGet(() -> RemediesBody.presumed(saga, upgrading)))
        .exceptionally(timeout -> RemediesBody.presumed(saga, "its shard did not reply"));
  }

  /** Resumes the parked sagas of the extension, and returns their number. */
  CompletionStage<Integer> resumeAll(String operator) {
    if (started.isEmpty()) {
      return notFound("this node has started no sagas through the extension: use a node that has");
    }
    return ActorClient.all(operators().values().stream().map(it -> it.resumeAll(operator)).toList())
        .thenApply(counts -> counts.stream().mapToInt(it -> it).sum());
  }

  /** Returns the versions of all sagas in the journal, whichever nodes run them. */
  CompletionStage<Versions> versions() {
    return Transactions.get(system)
        .inventory()
        .report()
        .thenCompose(
            it ->
                it.rows().isEmpty() && it.omission().isEmpty() && started.isEmpty()
                    ? notFound(
                        "this node has started no sagas through the extension, and finds none in a journal: use a node that has")
                    : completedStage(Versions.of(it)));
  }

  private static Page merged(List<Page> pages, int limit) {
    var counts = new TreeMap<SagaStatus, Long>();
    pages.forEach(page -> page.counts().forEach((status, n) -> counts.merge(status, n, Long::sum)));
    List<Summary> all = pages.stream().flatMap(p -> p.sagas().stream()).sorted(BY_ID).toList();
    boolean more = all.size() > limit || pages.stream().anyMatch(Page::more);
    return new Page(all.stream().limit(limit).toList(), more, counts);
  }
}
