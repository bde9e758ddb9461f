package dev.troupe.harness.proxy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One direction of a relay: a bounded queue of chunks, each with the time at which it may be
 * forwarded. No chunk is due before its predecessor, which preserves the order.
 */
final class Flow {

  /** The maximum bytes in flight on a slow link, which has a large bandwidth-delay product. */
  static final int MAX_IN_FLIGHT = 1 << 20;

  private record Piece(ByteBuffer bytes, long due) {}

  private final Link link;
  private final Loop loop;
  private final Deque<Piece> queue = new ArrayDeque<>();
  private long queued;
  private long lastDue;
  private boolean ended;
  private boolean finished;

  Flow(Link link, Loop loop) {
    this.link = link;
    this.loop = loop;
  }

  /** Returns whether to read from the source. Not reading applies backpressure to the sender. */
  boolean wantsRead(long now) {
    if (ended) {
      return false;
    }
    return switch (link.treatment()) {
      case SWALLOW -> true;
      case HOLD, REFUSE -> false;
      // Bytes without a delay queue up only if the receiver does not read.
      case CARRY -> queue.isEmpty() || (queue.peekFirst().due > now && queued < MAX_IN_FLIGHT);
    };
  }

  /** Returns whether there are due bytes that the sink has not accepted yet. */
  boolean wantsWrite(long now) {
    return link.treatment() == Link.Treatment.CARRY
        && !queue.isEmpty()
        && queue.peekFirst().due <= now;
  }

  /** Returns the next due time, or {@code Long.MAX_VALUE} if nothing is delayed. */
  long dueAt(long now) {
    if (link.treatment() != Link.Treatment.CARRY) {
      return Long.MAX_VALUE;
    }
    long due = Long.MAX_VALUE;
    if (!queue.isEmpty()) {
      due = queue.peekFirst().due;
    } else if (ended && !finished) {
      due = lastDue;
    }
    return due > now ? due : Long.MAX_VALUE;
  }

  /** Returns whether the end of the stream has been forwarded. */
  boolean finished() {
    return finished;
  }

  /** Reads once, and immediately forwards bytes that are not delayed. */
  void read(SocketChannel source, SocketChannel sink, long now) throws IOException {
    ByteBuffer scratch = loop.scratch.clear();
    int count = source.read(scratch);
    if (link.treatment() == Link.Treatment.SWALLOW) {
      ended = count < 0;
      link.swallowed.addAndGet(Math.max(0, count));
      return;
    }
    long delay = link.delay(loop.random);
    lastDue = Math.max(lastDue, now + delay);
    if (count < 0) {
      ended = true;
      return;
    }
    scratch.flip();
    if (delay == 0 && queue.isEmpty()) {
      link.bytes.addAndGet(sink.write(scratch));
    }
    if (scratch.hasRemaining()) {
      queued += scratch.remaining();
      queue.addLast(new Piece(copy(scratch), lastDue));
    }
  }

  /** Writes the due bytes, and forwards the end of the stream after the last one. */
  void write(SocketChannel sink, long now) throws IOException {
    while (wantsWrite(now)) {
      Piece piece = queue.peekFirst();
      int count = sink.write(piece.bytes);
      queued -= count;
      link.bytes.addAndGet(count);
      if (piece.bytes.hasRemaining()) {
        return;
      }
      queue.removeFirst();
    }
    // The end is due last, so all bytes were due before it and have been written above.
    if (ended && !finished && lastDue <= now && link.treatment() == Link.Treatment.CARRY) {
      finished = true;
      sink.shutdownOutput();
    }
  }

  /** Makes all delayed bytes due now, because the rule has changed. */
  void hasten() {
    lastDue = 0;
    Deque<Piece> waiting = new ArrayDeque<>(queue);
    queue.clear();
    waiting.forEach(piece -> queue.addLast(new Piece(piece.bytes, 0)));
  }

  void swallow() {
    link.swallowed.addAndGet(queued);
    queued = 0;
    queue.clear();
  }

  private static ByteBuffer copy(ByteBuffer bytes) {
    return ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
  }
}
