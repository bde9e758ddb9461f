package dev.troupe.consensus.replicatedlog;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Collects one step's heartbeats, or responses to heartbeats, from several members of this node,
 * and sends them in batches as soon as all those members are done. Thread-safe: the members call it
 * directly, which saves a message for each.
 *
 * <p>A member that misses a round is <em>late</em>. No round waits for it until it has caught up.
 */
final class HeartbeatRound {

  // Upper bounds of the serialized size of a heartbeat, and of each node that it lists.
  private static final int LETTER_BYTES = 512;
  private static final int NODE_BYTES = 48;

  private static final class Batch {
    final List<Letter> letters = new ArrayList<>();
    long bytes;
  }

  private final Set<String> awaited;
  private final Set<String> lateGroups;
  private final Collection<NodeId> recipients;
  private final long maxBytes;
  private final BiConsumer<NodeId, List<Letter>> send;
  private final Map<NodeId, Batch> batches = new TreeMap<>();
  private boolean isClosed;

  /**
   * @param groups those whose members take part
   * @param lateGroups thread-safe, and shared by all rounds of this node
   * @param recipients the nodes that take batches. Any other node gets an empty one
   * @param maxBytes of one batch
   */
  HeartbeatRound(
      Set<String> groups,
      Set<String> lateGroups,
      Collection<NodeId> recipients,
      long maxBytes,
      BiConsumer<NodeId, List<Letter>> send) {
    this.awaited = new TreeSet<>(groups);
    this.awaited.removeIf(lateGroups::contains);
    this.lateGroups = lateGroups;
    this.recipients = recipients;
    this.maxBytes = maxBytes;
    this.send = send;
  }

  /** Returns whether this round will send the message. If not, the member must. */
  synchronized boolean offer(NodeId to, Letter letter) {
    boolean isHeartbeatOrResponse =
        letter.message() instanceof Letter.AppendAnswer
            || (letter.message() instanceof Letter.Append it && it.entries().isEmpty());
    if (isClosed || !isHeartbeatOrResponse) {
      return false;
    }
    Batch batch = batches.computeIfAbsent(to, node -> new Batch());
    if (!recipients.contains(to)) {
      return false;
    }
    long bytes = maxBytesOf(letter);
    if (batch.bytes + bytes > maxBytes) {
      flush(to, batch);
    }
    batch.letters.add(letter);
    batch.bytes += bytes;
    return true;
  }

  /** Records that a member has offered all its messages. */
  synchronized void done(String group) {
    lateGroups.remove(group);
    awaited.remove(group);
    if (awaited.isEmpty()) {
      close();
    }
  }

  /** Sends the batches without waiting any longer. */
  synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      lateGroups.addAll(awaited);
      batches.forEach(this::flush);
    }
  }

  private void flush(NodeId to, Batch batch) {
    send.accept(to, List.copyOf(batch.letters));
    batch.letters.clear();
    batch.bytes = 0;
  }

  private static long maxBytesOf(Letter letter) {
    return LETTER_BYTES
        + letter.from().name().length()
        + maxBytesOf(letter.context().marks().keySet())
        + maxBytesOf(letter.context().needed().keySet());
  }

  private static long maxBytesOf(Set<NodeId> nodes) {
    return nodes.stream().mapToLong(node -> NODE_BYTES + node.name().length()).sum();
  }
}
