package dev.troupe.simulation.pekko;

import dev.troupe.simulation.kernel.Loop;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ActorSystemImpl;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.DynamicAccess;
import org.apache.pekko.actor.EmptyLocalActorRef;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.LocalActorRefProvider;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.serialization.Serialization;
import org.apiguardian.api.API;
import scala.Option;

/**
 * Extends Pekko's local provider: paths get the node's address, and paths of other nodes resolve to
 * references across the simulated network.
 */
@API(status = API.Status.INTERNAL)
public final class SimulatedProvider extends LocalActorRefProvider implements Remoting {

  static final String PROTOCOL = "pekko";
  static final int PORT = 25520;

  private final Incarnation incarnation = (Incarnation) Loop.running().host();
  private final Address address;
  private final String prefix;
  private ActorSystemImpl system;
  private Serialization.Information information;

  /** Called by Pekko in a step of the starting node. */
  public SimulatedProvider(
      String name, ActorSystem.Settings settings, EventStream events, DynamicAccess access) {
    super(name, settings, events, access);
    address = Address.apply(PROTOCOL, name, name, PORT);
    prefix = address.toString();
  }

  @Override
  public void init(ActorSystemImpl starting) {
    system = starting;
    incarnation.attach(starting, this);
    information = new Serialization.Information(address, starting);
    super.init(starting);
  }

  @Override
  public Address getDefaultAddress() {
    return address;
  }

  @Override
  public Option<Address> getExternalAddressFor(Address peer) {
    return Option.apply(address);
  }

  /** Always returns the same instance, because Pekko compares it by identity. */
  @Override
  public Serialization.Information serializationInformation() {
    return information;
  }

  @Override
  public String addressString() {
    return prefix;
  }

  @Override
  public ActorRef resolveActorRef(String path) {
    if (path.startsWith(prefix)) {
      return targets().of(path).in(incarnation);
    }
    return path.contains("@")
        ? new RemoteRef(incarnation, targets().of(path))
        : super.resolveActorRef(path);
  }

  @Override
  public ActorRef resolveActorRef(ActorPath path) {
    Address where = path.address();
    return where.hasGlobalScope() && !where.equals(address)
        ? new RemoteRef(incarnation, targets().of(path.toSerializationFormat()))
        : find(path);
  }

  @Override
  public Address address() {
    return address;
  }

  /** Returns the local actor with the path's elements and uid, ignoring its address. */
  @Override
  public InternalActorRef find(ActorPath path) {
    InternalActorRef found = resolveActorRef(rootGuardian(), path.elements());
    int uid = path.uid();
    return uid == ActorCell.undefinedUid() || found.path().uid() == uid ? found : gone(path);
  }

  private InternalActorRef gone(ActorPath path) {
    ActorPath here = rootPath().$div(path.elements()).withUid(path.uid());
    return new EmptyLocalActorRef(this, here, system.eventStream());
  }

  private Targets targets() {
    return incarnation.node().sharedState().targets();
  }
}
