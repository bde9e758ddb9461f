package dev.troupe.pekko;

import java.util.Optional;
import org.apache.pekko.actor.AllDeadLetters;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.Replicator$Internal$Read;
import org.apache.pekko.cluster.ddata.Replicator$Internal$ReadResult;
import org.apache.pekko.cluster.ddata.Replicator$Internal$Write;
import org.apache.pekko.cluster.ddata.Replicator$Internal$WriteAck$;
import org.apiguardian.api.API;
import scala.Option;

/**
 * Answers shard coordinators on a member that has not started Cluster Sharding yet.
 *
 * <p>In a small cluster, a coordinator reads and writes its state on all members. A member has no
 * replicator for that until it starts its first entity type, and so stalls every placement. This
 * actor replies as a member would that joined just after the request: it has no state, and gets it
 * by gossip later. That member hosts no shard, so each host still receives every write.
 *
 * <p>Starting the replicator early is no alternative, because the first entity type decides whether
 * it stores remembered entities on disk. This actor does not confirm a write of those.
 */
@API(status = API.Status.INTERNAL)
public final class AbsentReplicator {
  private static final String KEY_SUFFIX = "CoordinatorState";

  private AbsentReplicator() {}

  /** Creates the actor, for a node that has Pekko Cluster. */
  public static Behavior<AllDeadLetters> create() {
    return Behaviors.setup(
        context -> {
          var config = context.getSystem().settings().config();
          String setting = "pekko.cluster.sharding.guardian-name";
          if (!config.hasPath(setting)) {
            return Behaviors.stopped();
          }
          String guardian = "/system/" + config.getString(setting);
          context
              .getSystem()
              .eventStream()
              .tell(new EventStream.Subscribe<>(AllDeadLetters.class, context.getSelf()));
          return Behaviors.receiveMessage(
              letter -> {
                if (letter.recipient().path().parent().toStringWithoutAddress().equals(guardian)) {
                  answer(letter.message())
                      .ifPresent(
                          it -> letter.sender().tell(it, Adapter.toClassic(context.getSelf())));
                }
                return Behaviors.same();
              });
        });
  }

  private static Optional<Object> answer(Object request) {
    return switch (request) {
      case Replicator$Internal$Write write when write.key().endsWith(KEY_SUFFIX) ->
          Optional.of(Replicator$Internal$WriteAck$.MODULE$);
      case Replicator$Internal$Read read when read.key().endsWith(KEY_SUFFIX) ->
          Optional.of(new Replicator$Internal$ReadResult(Option.empty()));
      default -> Optional.empty();
    };
  }
}
