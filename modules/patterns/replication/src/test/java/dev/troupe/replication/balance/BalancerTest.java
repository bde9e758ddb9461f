package dev.troupe.replication.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.replication.balance.Balancer.Policy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BalancerTest {

  private final Map<String, Integer> asked = new TreeMap<>();

  private static Balancer<String> balancer(Policy policy, int... weights) {
    var balancer = new Balancer<String>(policy, new SplittableRandom(4));
    balancer.among(weighted(weights));
    return balancer;
  }

  private static Map<String, Integer> weighted(int... weights) {
    var all = new LinkedHashMap<String, Integer>();
    for (int i = 0; i < weights.length; i++) {
      all.put("n" + (i + 1), weights[i]);
    }
    return all;
  }

  private CompletableFuture<String> ask(
      Balancer<String> balancer, CompletableFuture<String> answer) {
    return balancer
        .call(
            who -> {
              asked.merge(who, 1, Integer::sum);
              return answer;
            })
        .toCompletableFuture();
  }

  private void askTimes(Balancer<String> balancer, int times) {
    for (int i = 0; i < times; i++) {
      ask(balancer, CompletableFuture.completedFuture("yes"));
    }
  }

  @Test
  void loadFollowsTheWeights() {
    askTimes(balancer(Policy.ROUND_ROBIN, 1, 2, 3), 600);
    assertThat(asked).isEqualTo(Map.of("n1", 100, "n2", 200, "n3", 300));
  }

  /** Concurrent callers must see each other's calls. */
  @Test
  void chosenTargetCountsAsBusyAtOnce() {
    var balancer = balancer(Policy.LEAST_CONNECTIONS, 1, 1, 1);
    for (int i = 0; i < 3; i++) {
      ask(balancer, new CompletableFuture<>());
    }
    assertThat(asked).isEqualTo(Map.of("n1", 1, "n2", 1, "n3", 1));
  }

  @Test
  void slowTargetGetsFewCalls() {
    for (Policy policy : List.of(Policy.LEAST_CONNECTIONS, Policy.POWER_OF_TWO_CHOICES)) {
      asked.clear();
      var balancer = balancer(policy, 1, 1, 1, 1);
      for (int i = 0; i < 1000; i++) {
        balancer.call(
            who -> {
              asked.merge(who, 1, Integer::sum);
              return who.equals("n2")
                  ? new CompletableFuture<String>() // never
                  : CompletableFuture.completedFuture("yes");
            });
      }
      assertThat(asked.get("n2")).isLessThan(5);
    }
  }

  /** A leaked count would make a target look busy permanently. */
  @Test
  void failedCallIsNoLongerInFlight() {
    var balancer = balancer(Policy.LEAST_CONNECTIONS, 1, 1);
    ask(balancer, CompletableFuture.failedFuture(new IllegalStateException("no")));
    balancer.call(
        who -> {
          throw new IllegalStateException("cannot even be asked");
        });
    var open = new CompletableFuture<String>();
    ask(balancer, open);
    assertThat(balancer.underWay().values()).containsExactlyInAnyOrder(0, 1);
    balancer.among(weighted(5, 5)); // meanwhile its weight changes
    open.complete("yes");
    assertThat(balancer.underWay().values()).containsOnly(0);
  }

  @Test
  void targetThatFailsAtOnceGetsNoMoreThanItsShareUntilItSucceeds() {
    for (Policy policy : Policy.values()) {
      var balancer = balancer(policy, 1, 1, 2);
      var refused = CompletableFuture.<String>failedFuture(new IllegalStateException("refused"));

      assertThat(callsOfFirst(balancer, refused)).as("%s", policy).isBetween(40, 101);
      if (policy != Policy.ROUND_ROBIN) {
        assertThat(callsOfFirst(balancer, CompletableFuture.completedFuture("yes")))
            .as("%s", policy)
            .isGreaterThan(200);
      }
    }
  }

  /** Makes 400 calls, of which only those of n1 end. */
  private static int callsOfFirst(Balancer<String> balancer, CompletableFuture<String> reply) {
    var calls = new AtomicInteger();
    for (int i = 0; i < 400; i++) {
      balancer.call(
          target -> {
            if (!target.equals("n1")) {
              return new CompletableFuture<String>();
            }
            calls.incrementAndGet();
            return reply;
          });
    }
    return calls.get();
  }

  @Test
  void removedTargetIsNotCalled() {
    var balancer = balancer(Policy.POWER_OF_TWO_CHOICES, 1, 1, 1);
    balancer.among(Map.of("n3", 1));
    askTimes(balancer, 20);
    assertThat(asked).isEqualTo(Map.of("n3", 20));
    balancer.among(Map.of());
    assertThat(ask(balancer, new CompletableFuture<>())).isCompletedExceptionally();
    assertThatThrownBy(() -> balancer.among(Map.of("n1", 0))).hasMessageContaining("n1");
  }

  @Test
  void cancelledCallAndNullStageAreNoLongerCountedInFlight() {
    var balancer = new Balancer<String>(Balancer.Policy.LEAST_CONNECTIONS, new SplittableRandom(1));
    balancer.among(Map.of("a", 1));
    var reply = new CompletableFuture<String>();
    balancer.call(target -> reply).toCompletableFuture().cancel(true);
    reply.complete("late");
    assertThat(balancer.call(target -> null)).isCompletedExceptionally();
    assertThat(balancer.underWay()).containsEntry("a", 0);
  }
}
