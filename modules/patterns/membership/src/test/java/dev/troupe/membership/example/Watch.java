package dev.troupe.membership.example;

import dev.troupe.core.node.NodeContext;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.Heartbeat.LevelChanged;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node that watches its peers. */
final class Watch {

  private Watch() {}

  /** Reports when a peer becomes suspect, failed or healthy. */
  static Behavior<Heartbeat.News> create(NodeContext node, Consumer<String> say) {
    return Behaviors.setup(
        context -> {
          var settings = HeartbeatSettings.from(context.getSystem().settings().config());
          long incarnation = node.wall().now().toEpochMilli(); // must differ at each start
          var me = new Heartbeat.Metadata(0, "shop", "1.0");
          var heartbeat =
              context.spawn(HeartbeatKeeper.create(node, settings, incarnation, me), "heartbeat");
          heartbeat.tell(new Heartbeat.Subscribe(context.getSelf()));
          return Behaviors.receiveMessage(
              news -> {
                if (news instanceof LevelChanged changed) {
                  say.accept(changed.peer() + " is " + changed.to());
                }
                return Behaviors.same();
              });
        });
  }
}
