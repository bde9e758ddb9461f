package dev.troupe.scenarios.gossip;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Tapped;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.Gossip.Exchange;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Gossip without anti-entropy: a joining node gets the member list, and after that changes are only
 * pushed, several times each (rumour mongering, Demers et al. 1987, §1.4).
 */
final class PushOnly {

  /** How long after its first contact a node still compares views. */
  private static final long JOINS = Duration.ofSeconds(5).toNanos();

  private final NodeContext node;
  private long joined = Long.MAX_VALUE;

  private PushOnly(NodeContext node) {
    this.node = node;
  }

  /** Creates a member that does not compare views. */
  static Behavior<Gossip.Command> create(
      NodeContext node, GossipSettings settings, Profile profile) {
    return GossipKeeper.persistent(new Tapped(node, new PushOnly(node)::send), settings, profile);
  }

  private Optional<Object> send(Object message) {
    long now = node.monotonic().nanos();
    joined = joined == Long.MAX_VALUE ? now : joined;
    return message instanceof Exchange exchange && exchange.opening() && now - joined > JOINS
        ? push(exchange)
        : Optional.of(message);
  }

  /** Keeps the changes of a message and removes the data for comparing views. */
  private static Optional<Object> push(Exchange opening) {
    return opening.entries().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Exchange(
                opening.from(), false, opening.entries(), List.of(), List.of(), List.of()));
  }
}
