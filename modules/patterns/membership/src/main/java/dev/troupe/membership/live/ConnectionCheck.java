package dev.troupe.membership.live;

import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.pekko.ArterySockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Tells a process that has exited from one that is paused, by opening a TCP connection to it. The
 * kernel accepts the connection for a paused process, and refuses it once the process has exited.
 *
 * <p>That holds only if the process itself listens on the address that its peers connect to: a
 * proxy also refuses connections while it restarts. It also holds only on Linux, because other
 * kernels refuse a connection when the backlog of a paused process is full. A node can see both
 * conditions only for itself, so it announces them, and only nodes that did so are checked.
 *
 * <p>It does nothing unless Artery uses TCP. Thread-safe.
 *
 * @param <M> the messages of the announced actor
 */
@API(status = API.Status.INTERNAL)
public final class ConnectionCheck<M> {
  private static final String SETTING = "troupe.gossip.trust-refused-connections";

  private static final Duration RESOLVE_INTERVAL = Duration.ofSeconds(5);

  private final Address self;
  private final Optional<Peers<M>> direct;
  private final Set<NodeId> inFlight = ConcurrentHashMap.newKeySet(); // never iterated

  private ConnectionCheck(Address self, Optional<Peers<M>> direct) {
    this.self = self;
    this.direct = direct;
  }

  /** Announces this node's actor as one that may be checked, if it may, and returns the check. */
  public static <M> ConnectionCheck<M> start(
      ActorSystem<?> system, Discovery discovery, ProtocolKey<M> protocol, ActorRef<M> actor) {
    Optional<InetSocketAddress> listener = listener(system);
    if (listener.isEmpty() || !system.settings().config().getBoolean(SETTING)) {
      return new ConnectionCheck<>(system.address(), Optional.empty());
    }
    var key = new ProtocolKey<>(protocol.name() + "-direct", protocol.type());
    inBackground(
        () -> {
          if (System.getProperty("os.name").equals("Linux") && isDirect(system, listener.get())) {
            discovery.announce(key, actor);
          }
        });
    return new ConnectionCheck<>(system.address(), Optional.of(discovery.peers(key)));
  }

  private static Optional<InetSocketAddress> listener(ActorSystem<?> system) {
    try {
      return ArterySockets.listener(system.classicSystem());
    } catch (LinkageError unknownPekkoVersion) {
      return Optional.empty();
    }
  }

  /**
   * Blocks until the node's name resolves, which for a Kubernetes pod is some time after its start.
   */
  private static boolean isDirect(ActorSystem<?> system, InetSocketAddress listener) {
    try {
      while (!system.whenTerminated().isCompleted()) {
        try {
          return isSame(listener, ArterySockets.endpoint(system.address()));
        } catch (UnknownHostException notYet) {
          Thread.sleep(RESOLVE_INTERVAL);
        }
      }
      return false;
    } catch (IOException | InterruptedException unknown) {
      return false;
    }
  }

  /** Returns whether a connection to the canonical address ends at this listener. */
  static boolean isSame(InetSocketAddress listener, InetSocketAddress canonical)
      throws IOException {
    InetAddress bound = InetAddress.getByName(listener.getHostString());
    InetAddress published = InetAddress.getByName(canonical.getHostString());
    return listener.getPort() == canonical.getPort()
        && (bound.equals(published)
            || (bound.isAnyLocalAddress() && NetworkInterface.getByInetAddress(published) != null));
  }

  /** Runs an action, on another thread, if the node may be checked and refuses a connection. */
  public void ifRefused(NodeId node, Duration timeout, Runnable action) {
    if (direct.isPresent() && inFlight.add(node)) {
      inBackground(
          () -> {
            try {
              Optional<ActorRef<M>> actor = direct.get().lookUp(node).toCompletableFuture().join();
              // If our own address refuses too, a sidecar that intercepts all connections is down.
              if (actor.isPresent()
                  && refuses(actor.get().path().address(), timeout)
                  && !refuses(self, timeout)) {
                action.run();
              }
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
          Math.clamp(
              timeout.toMillis(), 1, 1_000)); // The kernel's own timeout would look the same.
      return false;
    } catch (ConnectException refused) {
      return true;
    } catch (IOException timedOutOrUnreachable) {
      return false;
    }
  }

  private static void inBackground(Runnable task) {
    Thread.ofVirtual().name("troupe-connection-check").start(task);
  }
}
