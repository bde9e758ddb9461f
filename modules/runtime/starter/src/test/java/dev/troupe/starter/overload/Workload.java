package dev.troupe.starter.overload;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.replication.Replication;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.apache.pekko.actor.typed.ActorSystem;

/** One kind of call of an extension. */
enum Workload {
  ENQUEUE,
  PUT,
  GET,
  UPDATE,
  COMMAND,
  QUERY,
  STORE_UPDATE,
  STORE_GET;

  record Counter(int value) {}

  record Add(int amount) implements RecordMachine.Command<Counter, Integer> {
    @Override
    public RecordMachine.Result<Counter, Integer> applyTo(Counter state) {
      return new RecordMachine.Result<>(new Counter(state.value() + amount), state.value());
    }
  }

  record Read() implements RecordMachine.Query<Counter, Integer> {
    @Override
    public Integer answer(Counter state) {
      return state.value();
    }
  }

  static RecordMachine<Counter> counter(ActorSystem<?> system) {
    return Consensus.get(system).stateMachine("counter", new Counter(0), Add.class, Read.class);
  }

  /** Starts the extension on a node, and returns the call with a given number. */
  IntFunction<CompletionStage<?>> start(ActorSystem<?> system) {
    var keys = CoordinationService.get(system).keys(Integer.class);
    var mails = CoordinationService.get(system).jobQueue("mails", Integer.class);
    return switch (this) {
      case ENQUEUE -> mails::enqueue;
      case PUT -> it -> keys.put("k" + it % 100, it);
      case GET -> it -> keys.get("k" + it);
      case UPDATE -> it -> keys.update("k" + it, old -> it);
      case COMMAND, QUERY -> {
        var counter = counter(system);
        yield it -> this == COMMAND ? counter.submit(new Add(1)) : counter.query(new Read());
      }
      case STORE_UPDATE, STORE_GET -> {
        var store = Replication.get(system).store("carts", Integer.class);
        yield it -> this == STORE_GET ? store.get("k" + it) : store.update("k" + it, old -> it);
      }
    };
  }
}
