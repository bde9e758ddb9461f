package dev.troupe.scenarios.raft;

import dev.troupe.consensus.replicatedlog.StateMachine;

/**
 * Registers whose log is truncated before the snapshot is written. After a crash, or when a
 * follower needs a snapshot, only the previous one is available.
 */
final class LateSnapshot implements StateMachine {

  private final StateMachine registers;
  private byte[] written;

  LateSnapshot(StateMachine registers) {
    this.registers = registers;
    this.written = registers.snapshot();
  }

  @Override
  public byte[] apply(long index, byte[] command) {
    return registers.apply(index, command);
  }

  @Override
  public byte[] query(byte[] query) {
    return registers.query(query);
  }

  /** Returns the previous snapshot, as if the newest were not yet durable. */
  @Override
  public byte[] snapshot() {
    byte[] before = written;
    written = registers.snapshot();
    return before;
  }

  @Override
  public void restore(byte[] snapshot) {
    registers.restore(snapshot);
    written = snapshot;
  }
}
