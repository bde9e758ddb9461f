package dev.troupe.simulation.pekko;

import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.serialization.Serialization;

/** Resolves and delivers to actors across nodes, for one incarnation. */
interface Remoting {

  /** Returns the address of this node. */
  Address address();

  /** Resolves the serialized path of a local or remote actor. */
  ActorRef resolveActorRef(String path);

  /** Returns the local actor with the path's elements and uid, or a reference to dead letters. */
  InternalActorRef find(ActorPath path);

  Serialization.Information serializationInformation();

  /**
   * Delivers a message that has arrived.
   *
   * @param from the sending incarnation
   * @param sender the sending actor, or {@code null}
   */
  default void deliver(
      Incarnation from, InternalActorRef receiver, Object message, ActorRef sender) {
    receiver.tell(message, sender);
  }
}
