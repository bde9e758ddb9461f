package dev.troupe.consensus.replicatedlog;

import org.apiguardian.api.API;

/**
 * The reply of a state machine that cannot decide a command yet, and has changed nothing. No
 * session records it, and the client sends the command again. It needs feature level 4.
 */
@API(status = API.Status.INTERNAL)
public enum Deferral {
  INSTANCE;

  public static final String REASON =
      "the group is waiting for the cluster journal, or for the voters' clocks to agree";

  private static final byte[] BYTES = new byte[0];

  /** Returns what {@link StateMachine#apply} returns for it. */
  public static byte[] reply() {
    return BYTES;
  }

  /** Returns whether this is the very array of {@link #reply}. */
  @SuppressWarnings("ReferenceEquality") // Any content could be an ordinary reply.
  public static boolean is(byte[] reply) {
    return reply == BYTES;
  }
}
