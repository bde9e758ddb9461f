package dev.troupe.benchmarks.peers.overload;

import dev.troupe.benchmarks.load.CountingEntity;
import dev.troupe.benchmarks.peers.sagas.SagaNode;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.Wire;
import dev.troupe.replication.Replication;
import dev.troupe.resilience.Resilience;
import dev.troupe.transactions.Transactions;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;

/** One write through each extension. It uses only what the last release has too. */
final class Requests {

  static final String MACHINE = "counter";
  private static final int KEYS = 1_000;

  /** With this number of keys, concurrent updates seldom leave siblings. */
  private static final int STORE_KEYS = 20_000;

  private static final String VALUE = "v".repeat(80);

  record Count(long value) implements Wire {}

  record Add(long amount) implements RecordMachine.Command<Count, Long> {
    @Override
    public RecordMachine.Result<Count, Long> applyTo(Count state) {
      return new RecordMachine.Result<>(new Count(state.value() + amount), state.value());
    }
  }

  record Read() implements RecordMachine.Query<Count, Count> {
    @Override
    public Count answer(Count state) {
      return state;
    }
  }

  record Append(String value, ActorRef<Count> replyTo) implements Wire {}

  private static final class Ledger extends CountingEntity<Append, String> {
    static final EntityTypeKey<Append> KEY = EntityTypeKey.create(Append.class, "ledger");

    Ledger(String id) {
      super(PersistenceId.of(KEY.name(), id));
    }

    @Override
    public CommandHandler<Append, String, Integer> commandHandler() {
      return (count, append) ->
          Effect().persist(append.value()).thenReply(append.replyTo(), after -> new Count(after));
    }
  }

  private Requests() {}

  /** Starts the workload's extension, and returns its request. */
  static Supplier<CompletionStage<?>> start(String workload, ActorSystem<?> system) {
    return switch (workload) {
      case "sagas" -> {
        var sagas = SagaNode.emptySagas(Transactions.get(system));
        yield () -> sagas.run(anyKey(Long.MAX_VALUE), 1, OpenLoop.TIMEOUT);
      }
      case "jobs" -> {
        var jobs = CoordinationService.get(system).jobQueue("mails", String.class);
        jobs.withConcurrency(64).handle(job -> {});
        yield () -> jobs.enqueue(VALUE);
      }
      case "keys" -> {
        var keys = CoordinationService.get(system).keys(String.class);
        yield () -> keys.put(anyKey(KEYS), VALUE);
      }
      case "state-machines" -> {
        var machine =
            Consensus.get(system).stateMachine(MACHINE, new Count(0), Add.class, Read.class);
        yield () -> machine.submit(new Add(1));
      }
      case "store" -> {
        var store = Replication.get(system).store("values", String.class);
        yield () -> store.update(anyKey(STORE_KEYS), siblings -> VALUE);
      }
      case "entities", "guarded-entities" -> {
        var sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(Ledger.KEY, it -> new Ledger(it.getEntityId())));
        Supplier<CompletionStage<Count>> ask =
            () ->
                sharding
                    .entityRefFor(Ledger.KEY, anyKey(KEYS))
                    .<Count>ask(replyTo -> new Append(VALUE, replyTo), OpenLoop.TIMEOUT);
        yield workload.equals("entities")
            ? ask::get
            : () -> Resilience.get(system).call("ledger", OpenLoop.TIMEOUT, any -> ask.get());
      }
      default -> throw new IllegalArgumentException("unknown workload: " + workload);
    };
  }

  private static String anyKey(long count) {
    return "k" + ThreadLocalRandom.current().nextLong(count);
  }
}
