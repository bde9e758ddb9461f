package dev.troupe.replication.balance;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.Races.Action;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BalancerRaceTest {

  @Test
  void concurrentCallsGoToDifferentTargets() {
    explore(
        () -> {
          var balancer =
              new Balancer<String>(Balancer.Policy.LEAST_CONNECTIONS, new SplittableRandom(1));
          var oneEach = new TreeMap<String, Integer>();
          oneEach.put("a", 1);
          oneEach.put("b", 1);
          balancer.among(oneEach);
          Action call = () -> balancer.call(target -> new CompletableFuture<>());
          return inParallel(call, call)
              .then(() -> expect("calls in flight", balancer.underWay(), oneEach));
        });
  }
}
