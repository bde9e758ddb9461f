package dev.troupe.simulation.pekko;

import dev.troupe.simulation.kernel.Names;
import dev.troupe.simulation.network.Packet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.dispatch.sysmsg.DeathWatchNotification;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import org.apache.pekko.dispatch.sysmsg.Unwatch;
import org.apache.pekko.dispatch.sysmsg.Watch;

/** Remote death watch: carries Pekko's three system messages across the network. */
final class Watches {

  /** A remote watcher of a local actor, both as full paths. */
  private record Watched(String watchee, String watcher) {}

  private final Incarnation incarnation;
  private final Set<Watched> fromElsewhere = new LinkedHashSet<>();

  Watches(Incarnation incarnation) {
    this.incarnation = incarnation;
  }

  /** Sends a system message to a remote actor. */
  void send(RemoteRef target, SystemMessage message) {
    String there = target.path().toSerializationFormat();
    switch (message) {
      case Watch watch -> {
        Watched watched = new Watched(there, incarnation.fullPath(watch.watcher()));
        carry(target, message, to -> to.watches().begin(watched));
      }
      case Unwatch unwatch -> {
        Watched watched = new Watched(there, incarnation.fullPath(unwatch.watcher()));
        carry(target, message, to -> to.watches().end(watched));
      }
      case DeathWatchNotification gone -> {
        String who = incarnation.fullPath(gone.actor());
        boolean known = gone.existenceConfirmed();
        carry(target, message, to -> tell(to, there, who, known, gone.addressTerminated()));
      }
      default -> {
        // No other system message crosses nodes, since there is no remote deployment.
      }
    }
  }

  private void carry(RemoteRef target, SystemMessage message, Consumer<Incarnation> arrival) {
    carry(target.path().address().host().get(), Names.of(message), arrival);
  }

  private void carry(String to, String what, Consumer<Incarnation> arrival) {
    var node = incarnation.node();
    node.route(to).accept(new Packet(what, true, () -> arrival.accept(node.incarnationOf(to))));
  }

  private void begin(Watched watched) {
    fromElsewhere.add(watched);
    InternalActorRef watchee = incarnation.resolve(watched.watchee());
    watchee.sendSystemMessage(new Watch(watchee, incarnation.resolve(watched.watcher())));
  }

  private void end(Watched watched) {
    fromElsewhere.remove(watched);
    InternalActorRef watchee = incarnation.resolve(watched.watchee());
    watchee.sendSystemMessage(new Unwatch(watchee, incarnation.resolve(watched.watcher())));
  }

  private static void tell(
      Incarnation watching, String watcher, String who, boolean known, boolean addressTerminated) {
    watching
        .resolve(watcher)
        .sendSystemMessage(
            new DeathWatchNotification(watching.resolve(who), known, addressTerminated));
  }

  /**
   * Notifies the watchers that the node is gone, as a cluster would. The notification is a system
   * message, so a partition delays it.
   */
  void notifyWatchers() {
    for (Watched watched : fromElsewhere) {
      String to = ActorPath.fromString(watched.watcher()).address().host().get();
      carry(
          to,
          DeathWatchNotification.class.getName(),
          there -> tell(there, watched.watcher(), watched.watchee(), true, true));
    }
    fromElsewhere.clear();
  }
}
