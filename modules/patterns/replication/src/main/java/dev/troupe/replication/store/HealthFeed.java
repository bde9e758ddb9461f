package dev.troupe.replication.store;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.Heartbeat.LevelChanged;
import dev.troupe.membership.heartbeat.Heartbeat.News;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Passes the health levels from this node's heartbeat actor to two callbacks. */
public final class HealthFeed {

  private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

  private enum Look {
    AGAIN,
    /** The heartbeat actor has stopped, for example because the application has spawned its own. */
    FOR_ANOTHER
  }

  private HealthFeed() {}

  /**
   * Creates the actor. It polls for the heartbeat actor, so the two may start in any order.
   *
   * @param away called with each peer that becomes suspect or failed
   * @param back called with each peer that becomes healthy
   */
  public static Behavior<Object> create(
      NodeContext node, Consumer<NodeId> away, Consumer<NodeId> back) {
    return Actors.withTimers(
        (context, timers) -> {
          var heartbeats = node.discovery().peers(Heartbeat.KEY);
          heartbeats.find(node.id());
          timers.startTimerWithFixedDelay(Look.AGAIN, LOOK_AGAIN);
          return Behaviors.receiveMessage(
              message -> {
                if (message instanceof News news) {
                  pass(news, away, back);
                } else if (message == Look.FOR_ANOTHER) {
                  timers.startTimerWithFixedDelay(Look.AGAIN, LOOK_AGAIN);
                } else if (heartbeats.find(node.id()).orElse(null)
                    instanceof ActorRef<Heartbeat.Command> it) {
                  timers.cancel(Look.AGAIN);
                  context.watchWith(it, Look.FOR_ANOTHER);
                  it.tell(new Heartbeat.Subscribe(context.getSelf().narrow()));
                }
                return Behaviors.same();
              });
        });
  }

  private static void pass(News news, Consumer<NodeId> away, Consumer<NodeId> back) {
    if (news instanceof LevelChanged change) {
      switch (change.to()) {
        case HEALTHY -> back.accept(change.peer());
        case SUSPECT, FAILED -> away.accept(change.peer());
        case UNKNOWN -> {} // No heartbeat yet, and none is overdue.
      }
    }
  }
}
