package dev.troupe.consensus.extension;

import dev.troupe.consensus.replicatedlog.raft.LeaderToken;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The state machine of {@link Consensus#runOnLeader}. It has no state, and no commands. */
final class ElectionMachine implements LeaderToken.Receiver {

  private final BooleanSupplier allowsBootstrap;
  private final Consumer<LeaderToken> listener;

  ElectionMachine(BooleanSupplier allowsBootstrap, Consumer<LeaderToken> listener) {
    this.allowsBootstrap = allowsBootstrap;
    this.listener = listener;
  }

  @Override
  public void leadsWith(LeaderToken token) {
    listener.accept(token);
  }

  @Override
  public boolean allowsBootstrap() {
    return allowsBootstrap.getAsBoolean();
  }

  @Override
  public byte[] apply(long index, byte[] command) {
    return new byte[0];
  }

  @Override
  public byte[] query(byte[] query) {
    return new byte[0];
  }

  @Override
  public byte[] snapshot() {
    return new byte[0];
  }

  @Override
  public void restore(byte[] snapshot) {
    // There is nothing to restore.
  }
}
