package dev.troupe.benchmarks.month;

import dev.troupe.benchmarks.load.CountingEntity;
import dev.troupe.clusterjournal.ClusterReadJournal;
import dev.troupe.core.Wire;
import dev.troupe.core.ask.Asks;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * A sharded application of ledgers, which are lists of numbers. {@code POST /LEDGER/NUMBER} appends
 * one and returns its position, from 1. {@code GET /LEDGER} returns the list from the journal.
 */
public final class LedgerNode {

  static final int PORT = 8080;

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final EntityTypeKey<Append> KEY = EntityTypeKey.create(Append.class, "ledger");

  record Append(long number, ActorRef<Integer> replyTo) implements Wire {}

  /** The events are the numbers, and the state is their count. */
  private static final class Ledger extends CountingEntity<Append, Long> {
    Ledger(String id) {
      super(PersistenceId.ofUniqueId(id));
    }

    @Override
    public CommandHandler<Append, Long, Integer> commandHandler() {
      return (size, it) -> Effect().persist(it.number()).thenReply(it.replyTo(), after -> after);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(50, 1);
    }
  }

  private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "ledgers");
  private final ActorRef<ShardingEnvelope<Append>> ledgers =
      ClusterSharding.get(system).init(Entity.of(KEY, it -> new Ledger(it.getEntityId())));

  private LedgerNode() {}

  /** Runs until standard input ends, so that no node outlives its launcher. */
  public static void main(String[] arguments) throws IOException {
    var node = new LedgerNode();
    String host = node.system.settings().config().getString("pekko.management.http.bind-hostname");
    Http.get(node.system)
        .newServerAt(host, PORT)
        .bind(node::respond)
        .thenCompose(bound -> PekkoManagement.get(node.system).start());
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(1);
  }

  private CompletionStage<HttpResponse> respond(HttpRequest request) {
    String[] path = request.getUri().path().split("/");
    CompletionStage<?> result =
        request.method().equals(HttpMethods.POST)
            ? append(path[1], Long.parseLong(path[2]))
            : read(path[1]);
    return result
        .thenApply(body -> HttpResponse.create().withEntity(body.toString()))
        .exceptionally(e -> HttpResponse.create().withStatus(503).withEntity(e.toString()));
  }

  private CompletionStage<Integer> append(String id, long number) {
    return Asks.get(system)
        .ask(ledgers, to -> new ShardingEnvelope<>(id, new Append(number, to)), TIMEOUT);
  }

  private CompletionStage<?> read(String id) {
    return PersistenceQuery.get(system)
        .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER)
        .currentEventsByPersistenceId(id, 0, Long.MAX_VALUE)
        .map(it -> it.event())
        .runWith(Sink.seq(), system);
  }
}
