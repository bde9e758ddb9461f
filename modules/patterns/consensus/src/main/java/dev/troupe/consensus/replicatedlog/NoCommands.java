package dev.troupe.consensus.replicatedlog;

/**
 * The state machine of a group that only elects a leader: <b>Leader Election</b> (Joshi). Use
 * {@link ReplicatedLog.Subscribe} to learn which member leads.
 *
 * <p>To use it, set {@code troupe.replicated-log.voters}, start a member and subscribe to
 * leadership changes. The leader's subscribers receive a new {@code Leading} each time the lease is
 * renewed. Watch the member: it stops if its disk fails.
 */
public final class NoCommands implements StateMachine {

  private static final byte[] NOTHING = {};

  public NoCommands() {}

  @Override
  public byte[] apply(long index, byte[] command) {
    return NOTHING;
  }

  @Override
  public byte[] query(byte[] query) {
    return NOTHING;
  }

  @Override
  public byte[] snapshot() {
    return NOTHING;
  }

  @Override
  public void restore(byte[] snapshot) {
    // There is nothing to restore.
  }
}
