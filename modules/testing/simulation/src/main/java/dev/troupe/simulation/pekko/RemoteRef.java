package dev.troupe.simulation.pekko;

import dev.troupe.simulation.network.Packet;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.ActorRefScope;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.Nobody$;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import scala.collection.Iterator;

/** A reference to an actor on another node. */
final class RemoteRef extends InternalActorRef implements ActorRefScope {

  private static final long serialVersionUID = 1;

  private final transient Incarnation incarnation;
  private final transient Target target;
  private transient Consumer<Packet> route;

  /**
   * @param incarnation the incarnation that holds this reference
   */
  RemoteRef(Incarnation incarnation, Target target) {
    this.incarnation = incarnation;
    this.target = target;
  }

  /** Returns the link to the actor's node, which is cached. */
  Consumer<Packet> route() {
    if (route == null) {
      route = incarnation.node().route(target.systemName());
    }
    return route;
  }

  @Override
  public ActorPath path() {
    return target.path();
  }

  @Override
  public ActorRefProvider provider() {
    return (ActorRefProvider) incarnation.remoting(); // ask needs the caller's own provider
  }

  @Override
  public boolean isLocal() {
    return false;
  }

  @Override
  public boolean isTerminated() {
    return false;
  }

  @Override
  public void $bang(Object message, ActorRef sender) {
    incarnation.sendAcross(target, route(), message, sender);
  }

  @Override
  public void sendSystemMessage(SystemMessage message) {
    incarnation.watchAcross(this, message);
  }

  @Override
  public InternalActorRef getParent() {
    return Nobody$.MODULE$;
  }

  @Override
  public InternalActorRef getChild(Iterator<String> names) {
    return Nobody$.MODULE$;
  }

  @Override
  public void start() {}

  @Override
  public void resume(Throwable causedByFailure) {}

  @Override
  public void suspend() {}

  @Override
  public void restart(Throwable cause) {}

  @Override
  public void stop() {}
}
