package dev.troupe.transactions.placement;

import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import org.apache.pekko.cluster.Member;

/**
 * A message from outside this package. Its senders use an actor's own address, which is part of the
 * wire protocol, so a message adapter cannot receive it.
 */
sealed interface Inbound
    extends Locator.Message,
        PartitionHost.Message,
        PartitionCoordinator.Message,
        Candidate.Message {

  record Members(CurrentClusterState state) implements Inbound {}

  record MemberChanged(MemberEvent event) implements Inbound {}

  record ReachabilityChanged(Member member, boolean isReachable) implements Inbound {}

  record Identified(ActorIdentity identity) implements Inbound {}

  /** A message in the protocol of what is being placed. */
  record Payload(Object message) implements Inbound {}

  /** Returns a behavior that wraps each message which is not of its protocol. */
  static <M> Behavior<M> accepting(Class<M> protocol, Behavior<M> behavior) {
    return Behaviors.transformMessages(
            Object.class,
            behavior,
            all -> all.matchAny(it -> protocol.cast(protocol.isInstance(it) ? it : wrap(it))))
        .narrow();
  }

  private static Inbound wrap(Object message) {
    return switch (message) {
      case CurrentClusterState it -> new Members(it);
      case MemberEvent it -> new MemberChanged(it);
      case ReachabilityEvent it ->
          new ReachabilityChanged(it.member(), !(it instanceof UnreachableMember));
      case ActorIdentity it -> new Identified(it);
      default -> new Payload(message);
    };
  }
}
