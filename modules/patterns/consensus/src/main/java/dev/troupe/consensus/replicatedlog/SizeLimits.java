package dev.troupe.consensus.replicatedlog;

import java.util.Map;

/**
 * The limits, in bytes, on what a group builds and keeps for its clients. They are entries of
 * {@link Rules#limits}, so they are the same on all members. A limit that the rules do not name has
 * its default. Change them with {@link ReplicatedLog.ChangeRules}.
 *
 * <p>If {@code max-command-bytes} is larger than 252 KiB, the default for replies is twice that
 * setting. Artery's large frame counts only for recipients that match {@code
 * large-message-destinations}.
 *
 * @param replyBytes {@value #MAX_REPLY_BYTES}, by default 252 KiB, which fits Artery's default
 *     frame. A {@code ReplicatedState} rejects a change with a larger reply and stays unchanged
 * @param readBytes {@value #MAX_READ_BYTES}, by default 4 MiB. A {@code ReplicatedState} rejects a
 *     query with a larger reply. A reply to another node must also fit the frame
 * @param sessionBytes {@value #MAX_SESSION_BYTES}, by default 32 MiB: the heap that the cached
 *     replies of all sessions may take. The oldest are evicted first, and a retry of their commands
 *     gets {@link ReplicatedLog.SessionExpired}. Applies from {@link FeatureLevel#LEVEL_1}
 */
public record SizeLimits(int replyBytes, int readBytes, int sessionBytes) {

  public static final String MAX_REPLY_BYTES = "max-reply-bytes";
  public static final String MAX_READ_BYTES = "max-read-bytes";
  public static final String MAX_SESSION_BYTES = "max-session-bytes";

  /** Members apply the log by these values, so changing one needs a new feature level. */
  public static final SizeLimits DEFAULT = new SizeLimits(252 * 1024, 4 << 20, 32 << 20);

  /** Returns the limits that these entries of {@link Rules#limits} set. */
  public static SizeLimits of(Map<String, Long> limits) {
    return new SizeLimits(
        get(limits, MAX_REPLY_BYTES, DEFAULT.replyBytes),
        get(limits, MAX_READ_BYTES, DEFAULT.readBytes),
        get(limits, MAX_SESSION_BYTES, DEFAULT.sessionBytes));
  }

  private static int get(Map<String, Long> limits, String name, long otherwise) {
    return Math.clamp(limits.getOrDefault(name, otherwise), 1, Integer.MAX_VALUE);
  }
}
