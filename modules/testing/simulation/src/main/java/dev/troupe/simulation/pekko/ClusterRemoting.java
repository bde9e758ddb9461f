package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Names;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.Done$;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelectionMessage;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.remote.DaemonMsgCreate;
import org.apache.pekko.remote.HeartbeatMessage;
import org.apache.pekko.remote.PriorityMessage;
import org.apache.pekko.remote.RemoteActorRef;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.RemoteTransport;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.ArterySettings;
import org.apache.pekko.remote.artery.GracefulShutdownQuarantinedEvent;
import org.apache.pekko.remote.artery.InboundEnvelope$;
import org.apache.pekko.remote.artery.MessageDispatcher;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;
import org.apache.pekko.remote.artery.tcp.ArteryTcpTransport;
import org.apache.pekko.remote.serialization.ActorRefResolveThreadLocalCache;
import org.apache.pekko.serialization.Serialization;
import org.apiguardian.api.API;
import scala.Option;
import scala.concurrent.Future;

/**
 * Replaces Artery by the simulated network, for nodes that form a Pekko Cluster. The rest of the
 * cluster is Pekko's own code. Quarantine follows Artery's rules.
 */
@API(status = API.Status.INTERNAL)
public final class ClusterRemoting extends RemoteTransport implements Remoting {

  /** The actors that use Artery's control stream. */
  private static final Set<String> URGENT =
      Set.of("remote-watcher", "heartbeatSender", "crossDcHeartbeatSender", "heartbeatReceiver");

  private static final String SETTINGS = "pekko.remote.artery.advanced.";
  private static final String PROPAGATES =
      "pekko.remote.artery.propagate-harmless-quarantine-events";

  private final Incarnation incarnation;
  private final Address address;
  private final UniqueAddress self;
  private final Map<String, Association> associations = new TreeMap<>(); // by host
  private final Set<UniqueAddress> quarantined = new HashSet<>(); // never iterated

  private final Set<UniqueAddress> silenced = new HashSet<>(); // never iterated

  private MessageDispatcher dispatcher;

  private ClusterRemoting(
      ExtendedActorSystem system, RemoteActorRefProvider provider, Incarnation incarnation) {
    super(system, provider);
    this.incarnation = incarnation;
    this.address =
        Address.apply("pekko", system.name(), incarnation.host(), SimulatedProvider.PORT);
    this.self = new UniqueAddress(address, system.uid());
    incarnation.attach(system, this);
  }

  /** Called by Pekko instead of Artery's constructor; see {@code CallSites}. */
  public static RemoteTransport transport(
      ExtendedActorSystem system, RemoteActorRefProvider provider, boolean isEncrypted) {
    Loop loop = Loop.running();
    return loop == null
        ? new ArteryTcpTransport(system, provider, isEncrypted)
        : new ClusterRemoting(system, provider, (Incarnation) loop.host());
  }

  /** Disables Pekko's cache of resolved references, which would double a node's memory. */
  public static ActorRefResolveThreadLocalCache cache(ActorRefResolveThreadLocalCache own) {
    return Loop.running() == null ? own : null;
  }

  /** Called by Pekko in the absence of that cache. Nodes share their parsed actor paths. */
  public static ActorRef resolve(RemoteActorRefProvider provider, String path) {
    return provider.transport() instanceof ClusterRemoting own && path.contains("@")
        ? own.resolve(own.incarnation.node().sharedState().targets().of(path))
        : provider.internalResolveActorRef(path);
  }

  private ActorRef resolve(Target actor) {
    return actor.path().address().equals(address)
        ? actor.in(incarnation)
        : provider().resolveActorRef(actor.path());
  }

  @Override
  public void start() {
    dispatcher = new MessageDispatcher(system(), provider());
  }

  /** Notifies the peers that this incarnation is shutting down gracefully. */
  @Override
  public Future<Done> shutdown() {
    associations.forEach(
        (host, association) -> {
          if (association.peer() != null) {
            sendControl(host, "ActorSystemTerminating", to -> to.ends(self));
          }
        });
    return Future.successful(Done$.MODULE$);
  }

  @Override
  public scala.collection.immutable.Set<Address> addresses() {
    return scala.collection.immutable.Set$.MODULE$.<Address>empty().$plus(address);
  }

  @Override
  public Address defaultAddress() {
    return address;
  }

  @Override
  public Address localAddressForRemote(Address remote) {
    return address;
  }

  @Override
  public LoggingAdapter log() {
    return provider().log();
  }

  /** As in Artery, an actor selection reaches the new incarnation of a quarantined node. */
  @Override
  public void send(Object message, ActorRef sender, RemoteActorRef recipient) {
    if (message instanceof DaemonMsgCreate) {
      incarnation
          .loop()
          .fail(
              "%s deploys an actor on another node, %s: that is not simulated. Start it there"
                  .formatted(incarnation.name(), recipient.path()),
              new Throwable("it was deployed here"));
      return;
    }
    Association there = association(recipient.path().address().host().get());
    boolean isCutOff = quarantined.contains(there.peer());
    if ((message instanceof ActorSelectionMessage || !isCutOff)
        && fits(message, recipient, there)) {
      Target target =
          incarnation.node().sharedState().targets().of(recipient.path().toSerializationFormat());
      incarnation.sendAcross(target, there.route(), message, sender);
    }
  }

  private Association association(String host) {
    return associations.computeIfAbsent(host, it -> new Association(this, incarnation, it));
  }

  /**
   * A message that overflows its queue is dropped. Losing a system message quarantines the peer.
   */
  private boolean fits(Object message, RemoteActorRef recipient, Association there) {
    if (message instanceof SystemMessage) {
      int limit = Math.min(settings().SysMsgBufferSize(), settings().OutboundControlQueueSize());
      if (!there.offerReliably(limit)) {
        drop(message, recipient, "system-message-buffer-size = " + limit);
        quarantine(there.peer());
        return false;
      }
    } else if (!isUrgent(message, recipient.path())) {
      int limit = settings().OutboundMessageQueueSize();
      if (!there.offer(limit)) {
        drop(message, recipient, "outbound-message-queue-size = " + limit);
        return false;
      }
    }
    return true;
  }

  /** Urgent messages have their own queue. */
  private static boolean isUrgent(Object message, ActorPath recipient) {
    return message instanceof ActorSelectionMessage selection
            && selection.msg() instanceof PriorityMessage
        || URGENT.contains(recipient.name())
            && recipient.toStringWithoutAddress().startsWith("/system/");
  }

  private void drop(Object message, RemoteActorRef recipient, String full) {
    incarnation.loop().note("dropped", Names.of(message), recipient.path().address().host().get());
    system()
        .eventStream()
        .publish(
            Dropped.apply(message, "Due to overflow of send queue: " + SETTINGS + full, recipient));
  }

  @Override
  public void deliver(
      Incarnation from, InternalActorRef receiver, Object message, ActorRef sender) {
    var there = (ClusterRemoting) from.remoting();
    if (message instanceof SystemMessage) {
      if (there.quarantined.contains(self)) {
        return; // quarantined in the meantime
      }
      there.association(incarnation.host()).delivered();
    }
    if (!quarantined.contains(there.self)) {
      association(from.host()).observed(there.self);
      dispatcher.dispatch(
          InboundEnvelope$.MODULE$.apply(receiver, message, sender, there.self.uid(), null));
    } else if (!isHeartbeat(message) && !silenced.contains(there.self)) {
      sendControl(from.host(), "Quarantined", to -> to.isCutOffBy(self, there.self));
    }
  }

  /** Returns whether messages from that host arrive here. */
  boolean receivesFrom(String host) {
    Incarnation there = incarnation.node().incarnationOf(host);
    return there != null
        && there.remoting() instanceof ClusterRemoting other
        && other.association(incarnation.host()).route().isOpen();
  }

  ArterySettings.Advanced$ settings() {
    return provider().remoteSettings().Artery().Advanced();
  }

  private static boolean isHeartbeat(Object message) {
    return message instanceof HeartbeatMessage
        || message instanceof ActorSelectionMessage selection
            && selection.msg() instanceof HeartbeatMessage;
  }

  /** Sends a control message between transports. It is lost if the link is cut. */
  private void sendControl(String host, String what, Consumer<ClusterRemoting> action) {
    incarnation.sendPacket(host, what, there -> action.accept((ClusterRemoting) there.remoting()));
  }

  @Override
  public void quarantine(Address other, Option<Object> uid, String reason) {
    UniqueAddress peer = association(other.host().get()).peer();
    if (peer != null && uid.contains(peer.uid())) {
      if (isHarmless(reason) && !propagatesHarmless()) {
        ends(peer);
      } else {
        quarantine(peer);
      }
    }
  }

  /** Pekko passes this flag only to Artery. It is set for members that were not downed. */
  private static boolean isHarmless(String reason) {
    return reason.startsWith("Cluster member removed") && !reason.contains("[Down]");
  }

  private boolean propagatesHarmless() {
    Config config = system().settings().config();
    return !config.hasPath(PROPAGATES) || config.getBoolean(PROPAGATES);
  }

  /** Quarantine lasts until either side restarts. Does nothing if the peer is unknown. */
  void quarantine(UniqueAddress peer) {
    if (peer != null && quarantined.add(peer)) {
      String host = peer.address().host().get();
      association(host).reset();
      system().eventStream().publish(new QuarantinedEvent(peer));
      sendControl(host, "Quarantined", to -> to.isCutOffBy(self, peer));
    }
  }

  /** Reports that a peer has quarantined this node. Pekko's downing decides how to react. */
  private void isCutOffBy(UniqueAddress other, UniqueAddress whom) {
    if (whom.equals(self)) {
      system().eventStream().publish(new ThisActorSystemQuarantinedEvent(self, other));
    }
  }

  private void ends(UniqueAddress peer) {
    if (quarantined.add(peer)) {
      if (!propagatesHarmless()) {
        silenced.add(peer);
      }
      system()
          .eventStream()
          .publish(new GracefulShutdownQuarantinedEvent(peer, "ActorSystem terminated"));
    }
  }

  // The Remoting interface.

  @Override
  public Address address() {
    return address;
  }

  @Override
  public ActorRef resolveActorRef(String path) {
    return provider().resolveActorRef(path);
  }

  @Override
  public InternalActorRef find(ActorPath path) {
    return provider().resolveActorRefWithLocalAddress(path.toSerializationFormat(), address);
  }

  @Override
  public Serialization.Information serializationInformation() {
    return provider().serializationInformation();
  }
}
