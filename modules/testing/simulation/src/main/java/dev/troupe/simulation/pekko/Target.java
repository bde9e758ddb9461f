package dev.troupe.simulation.pekko;

import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.InternalActorRef;

/**
 * An actor path that all nodes of a run share. It caches the resolved reference for as long as
 * resolving again would give the same result.
 */
final class Target {

  private final ActorPath path;
  private Incarnation incarnation;
  private InternalActorRef resolved;

  Target(ActorPath path) {
    this.path = path;
  }

  /** Returns the path, including its node's address. */
  ActorPath path() {
    return path;
  }

  String systemName() {
    return path.address().host().get();
  }

  /** Returns the actor in this incarnation of its node, or a reference to dead letters. */
  InternalActorRef in(Incarnation receiver) {
    if (incarnation == receiver && !resolved.isTerminated()) {
      return resolved;
    }
    InternalActorRef found = receiver.remoting().find(path);
    if (!found.isTerminated()) { // a path without a uid can later name another actor
      incarnation = receiver;
      resolved = found;
    }
    return found;
  }
}
