package dev.troupe.coordination.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.ratelimit.RateLimiter;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The examples of this module's manual page, run on three simulated nodes. */
class CoordinationExamplesTest {

  private final Map<String, Boolean> open = new TreeMap<>();
  private final List<Long> tokens = new ArrayList<>();
  private final Map<String, Map<String, String>> settings = new TreeMap<>();
  private final Map<String, Map<String, String>> services = new TreeMap<>();
  private final Map<String, String> leaders = new TreeMap<>();
  private final List<String> mailed = new ArrayList<>();
  private final Map<String, RateLimiter> limiters = new TreeMap<>();
  private final Map<String, Coordination> nodes = new TreeMap<>();
  private int added;

  private Behavior<Void> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          String name = node.id().name();
          var coordination = Coordination.start(context, node);
          nodes.put(name, coordination);
          context.spawn(Seller.create(coordination, may -> open.put(name, may)), "seller");
          context.spawn(
              NightlyMails.create(coordination, name, held -> tokens.add(held.token())), "mails");
          var shop = new Shop(context, coordination, name);
          shop.follow(seen -> settings.put(name, seen));
          shop.join("at-" + name, seen -> services.put(name, seen));
          shop.hear(leader -> leaders.put(name, leader));
          shop.mail(
              job -> {
                mailed.add(job.payload());
                return CompletableFuture.completedFuture(null);
              });
          shop.mailLater("customer-" + name);
          limiters.put(name, shop.bank());
          new Counter(coordination, "visits").add().thenAccept(done -> added++);
          return Behaviors.empty();
        });
  }

  @Test
  void threeNodesAgree() {
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.replicated-log.voters = [n1, n2, n3]")
            .nodes(3, this::node)
            .start()) {
      sim.eventually(
          Duration.ofSeconds(30),
          "all is agreed on",
          () ->
              open.equals(Map.of("n1", true, "n2", true, "n3", true))
                  && leaders.size() == 3
                  && mailed.size() == 3
                  && added == 3
                  && services.size() == 3
                  && services.values().stream().allMatch(seen -> seen.size() == 3));
      assertThat(tokens).hasSize(1);
      assertThat(leaders.values().stream().distinct()).hasSize(1);
      assertThat(mailed).containsExactlyInAnyOrder("customer-n1", "customer-n2", "customer-n3");
      nodes
          .get("n1")
          .ask(new Key.Write(0, List.of(), List.of(Operation.put("shop/colour", "red"))));
      sim.eventually(
          Duration.ofSeconds(5),
          "all have the setting",
          () -> settings.values().stream().filter(Map.of("colour", "red")::equals).count() == 3);
      sim.runFor(Duration.ofSeconds(3));
      assertThat(limiters.values()).allMatch(RateLimiter::tryAcquire);
    }
  }
}
