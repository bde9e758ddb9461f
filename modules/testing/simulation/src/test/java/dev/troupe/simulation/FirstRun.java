package dev.troupe.simulation;

import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.cluster.Shop;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.ORSetKey;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;
import org.apache.pekko.stream.javadsl.Source;

/** A run with sharding, persistence, streams and majority writes, which all have static state. */
final class FirstRun {

  private FirstRun() {}

  static String hash(long seed) {
    var shop = new Shop();
    try (var sim = shop.nodes(seed, 2).node("writer", FirstRun::writer).start()) {
      Shop.awaitWholeCluster(sim);
      shop.serve(sim, 20);
      return sim.runFor(Duration.ofSeconds(10)).mustReach("version").trace().hash();
    }
  }

  private static Behavior<?> writer(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var data = DistributedData.get(context.getSystem());
          var second = Duration.ofSeconds(1);
          var update =
              new Replicator.Update<ORSet<String>>(
                  ORSetKey.create("visitors"),
                  ORSet.create(),
                  new Replicator.WriteMajority(second),
                  context.getSystem().ignoreRef(),
                  set -> {
                    node.trace().emit("version", "vector", set.vvector().toString());
                    return set.add(data.selfUniqueAddress(), "v" + set.size());
                  });
          Source.tick(second, second, update)
              .runForeach(data.replicator()::tell, context.getSystem());
          return Behaviors.empty();
        });
  }
}
