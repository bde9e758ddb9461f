package dev.troupe.core.live.transport;

import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.pekko.ArterySockets;
import java.net.InetSocketAddress;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Starts this package's services. They do nothing unless Artery uses TCP, with or without TLS. */
@API(status = API.Status.INTERNAL)
public final class Transport {

  private Transport() {}

  /** Warns of an unprotected port and starts the reconnection, as {@code troupe.cluster} says. */
  public static void start(ActorSystem<?> system) {
    try {
      ArterySockets.listener(system.classicSystem()).ifPresent(it -> start(system, it));
    } catch (LinkageError e) {
      Monitoring.get(system).emit("transport-unknown", "reason", e);
    }
  }

  private static void start(ActorSystem<?> system, InetSocketAddress listener) {
    var config = system.settings().config();
    var trace = Monitoring.get(system);
    var bound = new InetSocketAddress(listener.getHostString(), listener.getPort());
    if (config.getBoolean("troupe.cluster.tls.warn-if-off")
        && config.getString("pekko.remote.artery.transport").equalsIgnoreCase("tcp")
        && (bound.isUnresolved() || !bound.getAddress().isLoopbackAddress())) {
      trace.emit("port-unprotected", "host", bound.getHostString(), "port", bound.getPort());
    }
    int lanes = config.getInt("pekko.remote.artery.advanced.inbound-lanes");
    if (lanes > 1 && RaftStream.isUsed(config)) {
      trace.emit("lanes-delay-death-watch", "lanes", lanes);
    }
    if (config.getBoolean("troupe.cluster.reconnect")
        && system.classicSystem().settings().HasCluster()) {
      ((ExtendedActorSystem) system.classicSystem())
          .systemActorOf(
              Props.create(Reconnector.class, () -> new Reconnector(trace)), "troupe-reconnector");
    }
  }
}
