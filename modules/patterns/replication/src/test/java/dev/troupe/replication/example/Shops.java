package dev.troupe.replication.example;

import dev.troupe.replication.balance.Balancer;
import dev.troupe.replication.gather.Gather;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.deadline.Deadline;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** Several shops: any will do, or all are asked. */
final class Shops {

  private Shops() {}

  /** Sends the order to the least loaded shop. */
  static <S> CompletionStage<String> buy(
      Balancer<S> shops, Function<S, CompletionStage<String>> order) {
    return shops.call(order);
  }

  /** Returns the lowest price, and the number of shops that did not respond. */
  static CompletionStage<String> lowest(
      ActorSystem<?> system, Deadline deadline, Map<String, Call<Integer>> shops) {
    return Gather.all(system, deadline, shops)
        .thenApply(
            known ->
                "%s; %d of %d shops did not answer"
                    .formatted(
                        known.answers().values().stream().min(Integer::compare),
                        known.missing().size(),
                        shops.size()));
  }
}
