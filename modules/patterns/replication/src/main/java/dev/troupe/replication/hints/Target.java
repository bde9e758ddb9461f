package dev.troupe.replication.hints;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.hints.Hints.LeftOver;
import dev.troupe.replication.hints.Hints.TargetFigures;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** The node-local protocol of {@link TargetActor}. */
final class Target {

  private Target() {}

  sealed interface Command {}

  /**
   * @param kept runs when the hint is persisted
   * @param leftOver runs instead if there was no space for it, once its key is durably marked
   */
  record Keep(Hint hint, Runnable kept, Runnable leftOver) implements Command {}

  record Away() implements Command {}

  record Back() implements Command {}

  /** The target has left the ring, or has joined it again. */
  record Departed(boolean isDeparted) implements Command {}

  /**
   * Anti-entropy has repaired the marked keys.
   *
   * @param expired the count of dropped hints when the repair was requested. It grows with every
   *     mark, so it serves as the version of the marks
   */
  record Repaired(long expired) implements Command {}

  /** Persisted when all marked keys are repaired. */
  record MarksCleared() implements Wire {}

  /**
   * @param candidates the nodes that may take the hints over, best first; may include the target
   * @param done is notified when no hints remain, or if there is no such node
   */
  record HandOver(List<NodeId> candidates, ActorRef<Left> done) implements Command {}

  /**
   * @param hints the number that remain on this node
   */
  record Left(NodeId target, long hints) {}

  record GetFigures(ActorRef<TargetFigures> replyTo) implements Command {}

  record GetLeftOver(ActorRef<LeftOver> replyTo) implements Command {}

  /** The target has persisted the hint. */
  record Acknowledged(long request) implements Command {}

  /** Another node has persisted the hint, or has succeeded a target that left the ring. */
  record Transferred(long request) implements Command {}

  // From pages

  record Appended(int slot) implements Command {}

  record Loaded(int slot, List<Hint> hints) implements Command {}

  record Erased(int slot) implements Command {}

  // From itself

  record Tick() implements Command {}

  /** The last event is persisted, so the next step can be taken. */
  record Continue() implements Command {}
}
