package dev.troupe.core.clock;

import dev.troupe.time.hybrid.HybridTime;
import java.nio.ByteBuffer;

/**
 * The clock metadata attached to a message between nodes.
 *
 * @param time the hybrid time at which the message was sent
 * @param origin the hash of the sender's id
 * @param wall the sender's wall clock, in epoch milliseconds
 * @param fast the hash of a node whose clock the sender has seen to be ahead of its own, or 0
 * @param by how far that clock is ahead, in milliseconds
 */
public record ClockStamp(HybridTime time, int origin, long wall, int fast, int by) {

  void write(ByteBuffer buffer) {
    buffer.putLong(time.packed()).putInt(origin).putLong(wall).putInt(fast).putInt(by);
  }

  static ClockStamp read(ByteBuffer buffer) {
    return new ClockStamp(
        new HybridTime(buffer.getLong()),
        buffer.getInt(),
        buffer.getLong(),
        buffer.getInt(),
        buffer.getInt());
  }
}
