package dev.troupe.pekko;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpConnection;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.artery.tcp.ArteryTcpTransport;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;

/** Finds Artery's sockets. It only reads Pekko's internals. */
@API(status = API.Status.INTERNAL)
public final class ArterySockets {

  private record Connection(ActorRef actor, Socket socket, List<Object> arguments) {
    boolean leadsTo(InetSocketAddress peer) {
      return arguments.stream()
          .anyMatch(
              it -> it instanceof Tcp.Connect connect && connect.remoteAddress().equals(peer));
    }
  }

  private ArterySockets() {}

  /** Returns the address on which Artery listens, unless the transport does not use TCP. */
  public static Optional<InetSocketAddress> listener(ActorSystem system) {
    return ((ExtendedActorSystem) system).provider() instanceof RemoteActorRefProvider remote
            && remote.transport() instanceof ArteryTcpTransport tcp
        ? Optional.of(endpoint(tcp.bindAddress().address()))
        : Optional.empty();
  }

  public static InetSocketAddress endpoint(Address node) {
    return InetSocketAddress.createUnresolved(
        node.getHost().orElseThrow(), node.getPort().orElseThrow());
  }

  /** Returns the actors of the established connections to the peer, and from its host to Artery. */
  public static List<ActorRef> connections(ActorSystem system, Address peer) {
    int port = listener(system).orElseThrow().getPort();
    var target = endpoint(peer);
    var all = below(Tcp.get(system).manager()).filter(it -> it.socket.isConnected()).toList();
    var hosts =
        all.stream()
            .filter(it -> it.leadsTo(target))
            .map(it -> it.socket.getInetAddress())
            .toList();
    return all.stream()
        .filter(
            it ->
                it.leadsTo(target)
                    || it.socket.getLocalPort() == port
                        && hosts.contains(it.socket.getInetAddress()))
        .map(Connection::actor)
        .toList();
  }

  /** Returns the client's and the server's end of each connection that leads to the peer. */
  public static List<String> outboundEnds(ActorSystem system, Address peer) {
    var target = endpoint(peer);
    return below(Tcp.get(system).manager())
        .filter(it -> it.leadsTo(target))
        .flatMap(it -> ends(it.socket.getLocalSocketAddress(), it.socket.getRemoteSocketAddress()))
        .toList();
  }

  /** Returns the same for each connection that Artery has accepted. */
  public static List<String> inboundEnds(ActorSystem system) {
    int port = listener(system).orElseThrow().getPort();
    return below(Tcp.get(system).manager())
        .filter(it -> it.socket.getLocalPort() == port)
        .flatMap(it -> ends(it.socket.getRemoteSocketAddress(), it.socket.getLocalSocketAddress()))
        .toList();
  }

  /** Returns the server's IP address and port, from a connection's ends as listed above. */
  public static InetSocketAddress serverOf(String ends) {
    int colon = ends.lastIndexOf(':');
    return new InetSocketAddress(
        ends.substring(ends.indexOf(' ') + 1, colon), Integer.parseInt(ends.substring(colon + 1)));
  }

  /** A socket that is not connected yet has no ends. */
  private static Stream<String> ends(SocketAddress client, SocketAddress server) {
    return client instanceof InetSocketAddress from && server instanceof InetSocketAddress to
        ? Stream.of(text(from) + " " + text(to))
        : Stream.empty();
  }

  private static String text(InetSocketAddress end) {
    return end.getAddress().getHostAddress() + ":" + end.getPort();
  }

  /** Returns the connections that remain after Artery has begun to shut down. */
  public static List<ActorRef> connectionsInShutdown(ActorSystem system) {
    return ((ExtendedActorSystem) system).provider() instanceof RemoteActorRefProvider remote
            && remote.transport() instanceof ArteryTcpTransport tcp
            && tcp.isShutdown()
        ? CollectionConverters.asJava(tcp.remoteAddresses()).stream()
            .flatMap(it -> connections(system, it).stream())
            .toList()
        : List.of();
  }

  private static Stream<Connection> below(ActorRef actor) {
    if (!(actor instanceof ActorRefWithCell local
        && local.underlying() instanceof ActorCell cell)) {
      return Stream.empty();
    }
    // The channel is null while the actor's constructor runs.
    if (cell.actor() instanceof TcpConnection tcp && tcp.channel() != null) {
      var arguments = CollectionConverters.asJava(cell.props().args());
      return Stream.of(new Connection(actor, tcp.channel().socket(), arguments));
    }
    return CollectionConverters.asJavaCollection(local.children()).stream()
        .flatMap(ArterySockets::below);
  }
}
