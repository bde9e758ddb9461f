package dev.troupe.replication.hints;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.replication.store.Content;
import dev.troupe.time.version.Siblings;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The protocol of hinted handoff. The <i>target</i> of a hint is the replica that missed the write.
 */
public final class Hints {

  /** The discovery key of a node's hinted handoff. */
  public static final ProtocolKey<Command> KEY = new ProtocolKey<>("hints", Command.class);

  private Hints() {}

  public sealed interface Command {}

  /**
   * Stores a hint on this node. Sent by the local coordinator. It is ignored, and {@code kept}
   * never runs, if the target is this node or an unknown one.
   *
   * @param kept runs when the hint is persisted or, if there was no space for it, when its key is
   *     durably marked for anti-entropy
   */
  public record Keep(NodeId target, String key, Siblings<Content> state, Runnable kept)
      implements Command {}

  /**
   * Stores a hint on a stand-in, for a sloppy quorum. Sent by the local coordinator.
   *
   * @param kept runs when the stand-in has persisted the hint; never if it is down or has no space
   */
  record StandIn(NodeId standIn, NodeId target, String key, Siblings<Content> state, Runnable kept)
      implements Command {}

  /** A stand-in has persisted its hint. */
  record StandsIn(long request) implements Command {}

  /** From a timer: the ring may have changed. */
  record CheckRing() implements Command {}

  // From this node's failure detector

  /** Pauses replay to an unhealthy node. */
  public record Away(NodeId node) implements Command {}

  /** Resumes replay to a node at once. */
  public record Back(NodeId node) implements Command {}

  // From any node

  public record GetFigures(ActorRef<Figures> replyTo) implements Command, Wire {}

  /** Requests the keys that are marked for anti-entropy because their hints were dropped. */
  public record GetLeftOver(NodeId target, ActorRef<LeftOver> replyTo) implements Command, Wire {}

  /**
   * Hands all hints to their targets or to other nodes, because this node is leaving. The reply
   * comes when each target has no hints left or no healthy node to take them. Nodes that do not
   * respond are tried in turn indefinitely, so the caller needs a timeout. It may stop waiting at
   * any time: remaining hints stay on disk and are replayed after a restart.
   */
  public record HandOver(ActorRef<HandedOver> replyTo) implements Command, Wire {}

  /** Stores a hint for a leaving node or a sloppy quorum. The reply comes when it is persisted. */
  public record Take(long request, NodeId target, Hint hint, ActorRef<Kept> replyTo)
      implements Command, Wire {}

  // Replies

  public record Figures(NodeId node, List<TargetFigures> targets) implements Wire {}

  /**
   * Metrics of the hints for one target.
   *
   * @param waiting hints on disk that the target has not acknowledged
   * @param bytes their approximate size
   * @param stored hints ever persisted
   * @param replayed hints that the target or another node has persisted, or that were deleted
   *     because the target left the ring
   * @param expired hints dropped because of their age or for lack of space. For lack of space,
   *     hints for one key that are marked together count once
   * @param marked keys and partitions that wait for anti-entropy because of those
   */
  public record TargetFigures(
      NodeId target,
      long waiting,
      long bytes,
      long stored,
      long replayed,
      long expired,
      int marked) {}

  /**
   * The keys that wait for anti-entropy.
   *
   * @param partitions marked as a whole, because {@code max-marks} was reached
   */
  public record LeftOver(NodeId target, List<String> keys, List<Integer> partitions)
      implements Wire {}

  /**
   * The result of a handover.
   *
   * @param left hints that remain because no node could take them
   */
  public record HandedOver(NodeId from, long left) implements Wire {}

  public record Kept(long request) implements Wire {}

  // Events of one target. The hints themselves are in the events of pages.

  public sealed interface Event extends Wire {}

  /** New hints are appended to this page. */
  public record PageOpened(int slot) implements Event {}

  /**
   * The page takes no more hints.
   *
   * @param newest the time of its newest hint
   */
  public record PageSealed(int slot, int hints, long bytes, Instant newest) implements Event {}

  /** The page was replayed and deleted. Its slot is free. */
  public record PageClosed(int slot, int replayed) implements Event {}

  /**
   * The hints for these keys were too old or had no space, so the keys are marked for anti-entropy.
   * This is persisted before the page is deleted: a crash in between can mark a key twice, but
   * cannot lose it.
   */
  public record KeysLeftOver(List<String> keys) implements Event {}

  public sealed interface PageEvent extends Wire {}

  /** These hints were appended to the page, in this order. */
  public record HintsKept(List<Hint> hints) implements PageEvent {}

  /** The page is empty. Only earlier versions wrote this; a finished page is now deleted. */
  public record PageErased() implements PageEvent {}
}
