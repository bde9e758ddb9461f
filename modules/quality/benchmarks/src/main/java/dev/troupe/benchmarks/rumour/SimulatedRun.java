package dev.troupe.benchmarks.rumour;

import dev.troupe.benchmarks.load.GossipCluster;
import dev.troupe.core.node.NodeContext;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.View;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.kernel.Loop;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Runs the real actors in the simulation. */
final class SimulatedRun implements AutoCloseable {

  private static final Duration LOOK = Duration.ofMillis(1);

  private final Case run;
  private final View known;
  private final Simulation simulation;
  private ActorRef<Gossip.Command> first;
  private int knowing;

  SimulatedRun(Case run, long seed) {
    this.run = run;
    // All start in the first millisecond, which is their incarnation, so the view is converged.
    this.known = run.known(Loop.EPOCH_MILLIS);
    this.simulation =
        GossipCluster.simulation(seed, run.loss()).nodes(run.nodes(), this::guardian).start();
  }

  private Behavior<?> guardian(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var gossip =
              context.spawn(
                  GossipKeeper.create(node, run.settings(), Profile.BLANK, known), "gossip");
          first = node.id().equals(GossipCluster.node(1)) ? gossip : first;
          gossip.tell(
              new Gossip.Subscribe(
                  context.spawn(Behaviors.receiveMessage(this::hear), "listener")));
          return Behaviors.empty();
        });
  }

  private Behavior<Gossip.Event> hear(Gossip.Event event) {
    if (event instanceof Gossip.Changed(var entry) && Case.isNews(entry)) {
      knowing++;
    }
    return Behaviors.same();
  }

  /** Returns the milliseconds until all members have the change. */
  long millis() {
    simulation.runFor(Case.QUIET);
    simulation.node("n1").call("describe", s -> first.tell(new Gossip.Describe(Case.news())));
    Duration start = simulation.time();
    while (knowing < run.nodes()) {
      simulation.runFor(LOOK);
    }
    return simulation.time().minus(start).toMillis();
  }

  @Override
  public void close() {
    simulation.close();
  }
}
