package dev.troupe.coordination.example;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Entry;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Key.WriteReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A counter with concurrent writers. */
record Counter(Coordination coordination, String key) {

  /** Adds one, and retries if another client changed the key first. */
  CompletionStage<Outcome<WriteReply>> add() {
    return coordination
        .ask(new Key.Get(key))
        .thenCompose(
            read ->
                read instanceof Answered<Entry>(Entry now)
                    ? coordination.ask(next(now))
                    : CompletableFuture.failedFuture(new IllegalStateException(read.toString())))
        .thenCompose(
            written ->
                written instanceof Answered<WriteReply>(Key.Different changed)
                    ? add()
                    : CompletableFuture.completedFuture(written));
  }

  private Key.Write next(Entry now) {
    long sum = now.value().map(Long::parseLong).orElse(0L) + 1;
    var unchanged = Condition.version(key, now.version());
    return new Key.Write(0, List.of(unchanged), List.of(Operation.put(key, "" + sum)));
  }
}
