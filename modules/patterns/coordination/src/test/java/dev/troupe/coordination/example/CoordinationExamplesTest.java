package dev.troupe.coordination.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The examples of this module's manual page, run on three simulated nodes. */
class CoordinationExamplesTest {

  private final List<String> log = new ArrayList<>();
  private final Map<String, Map<String, String>> services = new TreeMap<>();
  private final Map<String, String> leaders = new TreeMap<>();

  private Behavior<Void> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          String name = node.id().name();
          var shop = Shop.of(context.getSystem(), log::add);
          var protocol = shop.coordination().protocol();
          context.spawn(Seller.create(protocol, open -> log.add("open " + open)), "seller");
          shop.campaign();
          shop.observe(context, leader -> leaders.put(name, leader));
          shop.join(context, "at-" + name, all -> services.put(name, all));
          shop.follow();
          shop.work();
          shop.mailLater(name);
          shop.countVisit().thenAccept(visits -> log.add("visit " + visits));
          shop.claim(name).thenAccept(won -> log.add("claimed " + won));
          shop.open();
          shop.billOnce().thenRun(shop::pay);
          return Behaviors.empty();
        });
  }

  private long times(String line) {
    return log.stream().filter(line::equals).count();
  }

  @Test
  void threeNodesAgree() {
    try (var sim =
        Simulation.seeded(1).config("troupe.voters = [n1, n2, n3]").nodes(3, this::node).start()) {
      sim.runFor(Duration.ofSeconds(8));
      assertThat(log)
          .containsOnlyOnce("leads", "mailed n1", "mailed n2", "mailed n3")
          .containsOnlyOnce("visit 1", "visit 2", "visit 3")
          .contains("claimed true")
          .doesNotContain("lost");
      assertThat(List.of("open true", "billed", "charged", "settings {color=red, state=open}"))
          .allMatch(line -> times(line) == 3);
      assertThat(leaders.values()).hasSize(3).containsOnly(leaders.get("n1"));
      assertThat(services.values()).hasSize(3).allMatch(all -> all.size() == 3);
    }
  }
}
