package dev.troupe.replication.example;

import dev.troupe.replication.balance.Balancer;
import dev.troupe.replication.balance.Balancer.Policy;
import dev.troupe.replication.gather.Gather;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** Several shops: any will do, or all are asked. */
final class Shops {

  private Shops() {}

  /** Create one balancer, and share it between all callers. */
  static Balancer<String> balancer() {
    var shops = new Balancer<String>(Policy.LEAST_CONNECTIONS, new Random());
    shops.among(Map.of("corner", 1, "market", 2)); // The market can take twice the load.
    return shops;
  }

  /** The call counts as in flight until its stage completes. */
  static CompletionStage<String> buy(
      Balancer<String> shops, Function<String, CompletionStage<String>> orderAt) {
    return shops.call(shop -> orderAt.apply(shop));
  }

  record Offer(Optional<Integer> lowestPrice, Set<String> missingShops) {}

  static CompletionStage<Offer> bestOffer(ActorSystem<?> system, Map<String, Call<Integer>> shops) {
    var deadline = Deadline.in(system, Duration.ofSeconds(1));
    return Gather.all(system, deadline, shops)
        .thenApply(
            prices -> {
              var lowest = prices.answers().values().stream().min(Integer::compare);
              return new Offer(lowest, prices.missing().keySet());
            });
  }
}
