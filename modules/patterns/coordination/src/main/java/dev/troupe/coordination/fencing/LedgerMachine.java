package dev.troupe.coordination.fencing;

import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.state.TypedMachine;
import dev.troupe.core.trace.Trace;

/**
 * The ledger as a state machine, for applications that start the group's members themselves.
 *
 * @deprecated the ledger is a demo. Protect your own resource with {@link Fence} or {@link
 *     SqlFence}
 */
@Deprecated
public final class LedgerMachine extends TypedMachine<LedgerState> implements StateMachine {

  /** Creates a ledger with the standard fence. */
  public LedgerMachine(LedgerSettings settings, Trace trace) {
    this(settings, Fence.lowered(), trace);
  }

  /** See {@link Ledger#group}. */
  public LedgerMachine(LedgerSettings settings, Fence lowered, Trace trace) {
    super(LedgerState.group(settings, lowered), trace);
  }
}
