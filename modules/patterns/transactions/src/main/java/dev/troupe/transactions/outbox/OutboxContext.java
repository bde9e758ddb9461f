package dev.troupe.transactions.outbox;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.node.NodeContext;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What the parts of one outbox share on a node.
 *
 * @param stopsAtCorruption for a choreography's outbox, which has no status that could report it
 */
record OutboxContext(
    ActorSystem<?> system,
    NodeContext node,
    OutboxSettings settings,
    String name,
    MessageMapper mapper,
    boolean stopsAtCorruption) {
  FailureReporter failures() {
    return FailureReporter.of(system, FailureReporter.Kind.OUTBOX, name);
  }
}
