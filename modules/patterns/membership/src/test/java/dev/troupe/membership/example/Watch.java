package dev.troupe.membership.example;

import dev.troupe.core.extension.Troupe;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.Heartbeat.LevelChanged;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node that watches its peers. */
final class Watch {

  private Watch() {}

  /** Reports when a peer becomes suspect, failed or healthy. */
  static Behavior<Heartbeat.News> create(Consumer<String> report) {
    return Behaviors.setup(
        context -> {
          subscribe(context);
          return Behaviors.receiveMessage(
              event -> {
                if (event instanceof LevelChanged changed) {
                  report.accept(changed.peer() + " is " + changed.to());
                }
                return Behaviors.same();
              });
        });
  }

  static void subscribe(ActorContext<Heartbeat.News> context) {
    var node = Troupe.get(context.getSystem()).node();
    var settings = HeartbeatSettings.from(context.getSystem().settings().config());
    long incarnation = node.wall().now().toEpochMilli(); // must differ at each start
    var metadata = new Heartbeat.Metadata(0, "shop", "1.0"); // load, role and version
    var behavior = HeartbeatKeeper.create(node, settings, incarnation, metadata);
    context.spawn(behavior, "heartbeat").tell(new Heartbeat.Subscribe(context.getSelf()));
  }
}
