package dev.troupe.consensus.example;

import dev.troupe.consensus.replicatedlog.NoCommands;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Following;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leading;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.node.NodeContext;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Elects who does a job. */
final class Election {

  private Election() {}

  static Behavior<Leadership> create(NodeContext node, Consumer<String> say) {
    return Behaviors.setup(
        context -> {
          var config = context.getSystem().settings().config();
          var settings = ReplicatedLogSettings.from(config, "jobs");
          var member =
              context.spawn(Replicator.create(node, "jobs", NoCommands::new, settings), "jobs");
          context.watch(member); // if its disk fails, the member stops, and so does this actor
          member.tell(new ReplicatedLog.Subscribe(context.getSelf()));
          return Behaviors.receiveMessage(
              leadership -> {
                switch (leadership) {
                  case Leading(long term, long until) -> say.accept("I lead in term " + term);
                  case Following(long term, var leader) -> say.accept("I follow " + leader);
                }
                return Behaviors.same();
              });
        });
  }
}
