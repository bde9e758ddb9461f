package dev.troupe.scenarios.blackfriday;

import dev.troupe.core.extension.Troupe;
import dev.troupe.demos.blackfriday.BlackFridayApplication;
import dev.troupe.node.Spawner;
import dev.troupe.node.StoreRole;
import dev.troupe.scenarios.store.StoreWithoutHints;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.util.Map;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Adds to the workload what only the built-in scenario has: the node's routes under {@code /carts},
 * and the naive twin. No setting or public method gives a store without hints.
 */
final class ShopOrTwin implements Workload<ShopWorkload.Node> {
  /** Only the twin has this setting. */
  static final String TWIN = "black-friday.without-hints";

  private final ShopWorkload shop = new ShopWorkload();

  @Override
  public ShopWorkload.Node start(ActorContext<?> guardian) {
    var config = guardian.getSystem().settings().config();
    if (config.hasPath(TWIN)) {
      var node = Troupe.get(guardian.getSystem()).node();
      new StoreRole(StoreWithoutHints::create)
          .prepare(node.id(), config)
          .start(node, new Spawner(guardian, Map.of()));
    }
    ShopWorkload.Node started = shop.start(guardian);
    BlackFridayApplication.serve(guardian.getSystem(), started.shop());
    return started;
  }

  @Override
  public void define(Plan<ShopWorkload.Node> plan) {
    shop.define(plan);
  }

  @Override
  public String configResource() {
    return shop.configResource();
  }
}
