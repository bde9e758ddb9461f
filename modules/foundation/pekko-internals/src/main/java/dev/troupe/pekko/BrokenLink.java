package dev.troupe.pekko;

import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Reachability;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A member that another cannot reach. Pekko's public API says who is unreachable, but not from
 * where.
 */
@API(status = API.Status.INTERNAL)
public record BrokenLink(UniqueAddress observer, UniqueAddress subject) {

  public static Stream<BrokenLink> all(Cluster cluster) {
    return CollectionConverters.asJava(cluster.readView().reachability().records()).stream()
        .filter(it -> it.status() != Reachability.Reachable$.MODULE$)
        .map(it -> new BrokenLink(it.observer(), it.subject()));
  }

  /** Notifies an actor of the uid of each member that quarantines this node. */
  public static <M> void onQuarantine(ActorContext<M> actor, LongFunction<M> message) {
    var type = ThisActorSystemQuarantinedEvent.class;
    var adapter = actor.messageAdapter(type, it -> message.apply(it.remoteAddress().uid()));
    actor.getSystem().eventStream().tell(new EventStream.Subscribe<>(type, adapter));
  }
}
