package dev.troupe.node.mailing;

import dev.troupe.consensus.replicatedlog.StateMachine;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Hands out each customer number once: 1, 2, 3, ... */
public final class NextCustomer implements StateMachine {

  private static final byte VERSION = 1;

  /** The only command. It has no arguments. */
  static final byte[] TAKE = {VERSION};

  private long taken;

  /** Returns the customer that this command claims. */
  @Override
  public byte[] apply(long index, byte[] command) {
    taken++;
    return bytes();
  }

  /** Returns the last customer claimed, or 0. */
  @Override
  public byte[] query(byte[] query) {
    return bytes();
  }

  @Override
  public byte[] snapshot() {
    return ByteBuffer.allocate(1 + Long.BYTES).put(VERSION).putLong(taken).array();
  }

  @Override
  public Optional<StateMachine> emptyCopy() {
    return Optional.of(new NextCustomer());
  }

  @Override
  public void restore(byte[] snapshot) {
    var image = ByteBuffer.wrap(snapshot);
    byte version = image.get();
    if (version != VERSION) {
      throw new IllegalStateException(
          "the snapshot has format %d, this build reads %d: use the build that wrote it"
              .formatted(version, VERSION));
    }
    taken = image.getLong();
  }

  static long customer(byte[] answer) {
    return ByteBuffer.wrap(answer).getLong();
  }

  private byte[] bytes() {
    return ByteBuffer.allocate(Long.BYTES).putLong(taken).array();
  }
}
