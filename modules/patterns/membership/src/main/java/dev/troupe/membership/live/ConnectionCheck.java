package dev.troupe.membership.live;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.pekko.ArterySockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apiguardian.api.API;

/**
 * Tells a process that has exited from one that is paused, by opening a TCP connection to it. The
 * kernel accepts the connection for a paused process, and refuses it once the process has exited.
 *
 * <p>A proxy also refuses connections while it restarts. So only those nodes are checked that have
 * found no proxy in front of them, with {@code DirectListener}. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class ConnectionCheck {
  private static final String SETTING = "troupe.gossip.trust-refused-connections";

  /** The kernel's own timeout, which is longer, would look like a refusal. */
  private static final int MAX_TIMEOUT_MILLIS = 1_000;

  private final ActorRef<DirectListener.Command> listener;
  private final Peers<DirectListener.Command> direct;
  private final Set<NodeId> inFlight = ConcurrentHashMap.newKeySet(); // never iterated

  private ConnectionCheck(ActorContext<?> parent, Discovery discovery) {
    this.listener = parent.spawn(Actors.resuming(DirectListener.create(discovery)), "listener");
    this.direct = discovery.peers(DirectListener.DIRECT);
  }

  /** Starts the check, unless it is turned off or Artery does not use TCP. */
  public static Optional<ConnectionCheck> start(ActorContext<?> parent, Discovery discovery) {
    ActorSystem<?> system = parent.getSystem();
    return usesTcp(system) && system.settings().config().getBoolean(SETTING)
        ? Optional.of(new ConnectionCheck(parent, discovery))
        : Optional.empty();
  }

  private static boolean usesTcp(ActorSystem<?> system) {
    try {
      return ArterySockets.listener(system.classicSystem()).isPresent();
    } catch (LinkageError unknownPekkoVersion) {
      return false;
    }
  }

  /** Names a peer that can help this node to find out whether others may check it. */
  public void onPeer(NodeId peer) {
    listener.tell(new DirectListener.Verify(peer));
  }

  /** Runs an action, on another thread, if the node may be checked and refuses a connection. */
  public void ifRefused(NodeId node, Duration timeout, Runnable action) {
    if (inFlight.add(node)) {
      Thread.ofVirtual()
          .name("troupe-connection-check")
          .start(
              () -> {
                try {
                  direct
                      .lookUp(node)
                      .toCompletableFuture()
                      .join()
                      .filter(it -> refuses(it.path().address(), timeout))
                      .ifPresent(it -> action.run());
                } finally {
                  inFlight.remove(node);
                }
              });
    }
  }

  private static boolean refuses(Address node, Duration timeout) {
    if (node.hasLocalScope()) {
      return false;
    }
    var endpoint = ArterySockets.endpoint(node);
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(endpoint.getHostString(), endpoint.getPort()),
          Math.clamp(timeout.toMillis(), 1, MAX_TIMEOUT_MILLIS));
      return false;
    } catch (ConnectException refused) {
      return true;
    } catch (IOException timedOutOrUnreachable) {
      return false;
    }
  }
}
