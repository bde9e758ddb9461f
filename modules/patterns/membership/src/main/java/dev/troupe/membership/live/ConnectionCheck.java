package dev.troupe.membership.live;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.pekko.ArterySockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Tells a process that has exited from one that is paused, by opening a TCP connection to it. The
 * kernel accepts the connection for a paused process, and refuses it once the process has exited.
 *
 * <p>A proxy also refuses connections while it restarts, and settings cannot show a sidecar or a
 * gateway on the way. So while a peer is alive, this actor sends it the addresses and ports at both
 * ends of this node's connections to it. If the peer has accepted a connection with the same ends,
 * the path is direct. Only then is that incarnation of the peer ever checked from here, and only at
 * that IP address, since its host name may lead elsewhere by then.
 */
@API(status = API.Status.INTERNAL)
public final class ConnectionCheck {
  private static final ProtocolKey<Command> KEY = new ProtocolKey<>("connections", Command.class);
  private static final String SETTING = "troupe.gossip.trust-refused-connections";

  /** The kernel's own timeout, which is longer, would look like a refusal. */
  private static final int MAX_TIMEOUT_MILLIS = 1_000;

  /** The messages of this actor. */
  public sealed interface Command {}

  /** Finds out whether the path to this incarnation is direct, unless that is known. */
  public record Verify(NodeId peer, long incarnation) implements Command {}

  /** Runs the action, on another thread, if the path is direct and a connection is refused. */
  public record Check(NodeId peer, long incarnation, Duration timeout, Runnable onRefusal)
      implements Command {}

  /** The peer has left or failed. */
  public record Remove(NodeId peer) implements Command {}

  record Compare(NodeId peer, long incarnation, List<String> ends, ActorRef<Compared> replyTo)
      implements Command, Wire, DeadLetterSuppression {}

  /**
   * @param sharedEnds those of a connection that both nodes see alike; empty behind a proxy
   */
  record Compared(NodeId peer, long incarnation, Optional<String> sharedEnds)
      implements Command, Wire, DeadLetterSuppression {}

  private final ActorContext<Command> context;
  private final ActorSystem system;
  private final Peers<Command> peers;
  private final Map<NodeId, Compared> paths = new HashMap<>(); // never iterated

  private ConnectionCheck(ActorContext<Command> context, Discovery discovery) {
    context.setLoggerName(ConnectionCheck.class);
    this.context = context;
    this.system = context.getSystem().classicSystem();
    this.peers = discovery.peers(KEY);
  }

  /** Spawns the actor, unless the check is turned off or Artery does not use TCP. */
  public static Optional<ActorRef<Command>> spawn(ActorContext<?> parent, Discovery discovery) {
    ActorSystem system = parent.getSystem().classicSystem();
    if (!usesTcp(system) || !system.settings().config().getBoolean(SETTING)) {
      return Optional.empty();
    }
    Behavior<Command> behavior =
        Behaviors.setup(
            context -> {
              discovery.announce(KEY, context.getSelf());
              return Behaviors.receiveMessage(new ConnectionCheck(context, discovery)::receive);
            });
    return Optional.of(parent.spawn(Actors.resuming(behavior), KEY.name()));
  }

  private static boolean usesTcp(ActorSystem system) {
    try {
      return ArterySockets.listener(system).isPresent();
    } catch (LinkageError unknownPekkoVersion) {
      return false;
    }
  }

  private Behavior<Command> receive(Command command) {
    switch (command) {
      case Verify verify -> verify(verify);
      case Compare compare -> compare(compare);
      case Compared path -> {
        paths.put(path.peer(), path);
        boolean isDirect = path.sharedEnds().isPresent();
        context.getLog().debug("A refusal by {} proves its exit: {}", path.peer(), isDirect);
      }
      case Check check ->
          path(check.peer(), check.incarnation())
              .flatMap(Compared::sharedEnds)
              .ifPresent(ends -> connect(ArterySockets.serverOf(ends), check));
      case Remove(var peer) -> paths.remove(peer);
    }
    return Behaviors.same();
  }

  private Optional<Compared> path(NodeId peer, long incarnation) {
    return Optional.ofNullable(paths.get(peer)).filter(it -> it.incarnation() == incarnation);
  }

  private void verify(Verify verify) {
    if (path(verify.peer(), verify.incarnation()).isPresent()) {
      return;
    }
    Optional<ActorRef<Command>> peer =
        peers.find(verify.peer()).filter(it -> it.path().address().hasGlobalScope());
    List<String> ends =
        peer.map(it -> ArterySockets.outboundEnds(system, it.path().address())).orElse(List.of());
    if (!ends.isEmpty()) {
      ActorRef<Compared> self = context.getSelf().narrow();
      peer.orElseThrow().tell(new Compare(verify.peer(), verify.incarnation(), ends, self));
    }
  }

  /** Other kernels than Linux refuse a connection when the backlog of a paused process is full. */
  private void compare(Compare request) {
    Optional<String> shared =
        System.getProperty("os.name").equals("Linux")
            ? ArterySockets.inboundEnds(system).stream()
                .filter(request.ends()::contains)
                .findFirst()
            : Optional.empty();
    request.replyTo().tell(new Compared(request.peer(), request.incarnation(), shared));
  }

  private static void connect(InetSocketAddress server, Check check) {
    Runnable task =
        () -> {
          if (refuses(server, check.timeout())) {
            check.onRefusal().run();
          }
        };
    Thread.ofVirtual().name("troupe-connection-check").start(task);
  }

  private static boolean refuses(InetSocketAddress server, Duration timeout) {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(server, Math.clamp(timeout.toMillis(), 1, MAX_TIMEOUT_MILLIS));
      return false;
    } catch (ConnectException refused) {
      return true;
    } catch (IOException timedOutOrUnreachable) {
      return false;
    }
  }
}
