package dev.troupe.consensus.replicatedlog;

/**
 * The feature levels of a group. They make rolling upgrades safe: a command, field, format or rule
 * that an older build would apply differently is used only once every member supports it.
 *
 * <p>Each member reports the highest level that it supports in every message. When all voters and
 * learners support a higher level than the group has, the leader raises it with an entry in the
 * log, so all members switch at the same index. A new group whose initial voters all support a
 * level has it from its first entry. The level never decreases, and a build that does not support
 * it can neither open the group's data nor join the group. To keep a rollback possible after all
 * nodes are upgraded, hold the level with {@code troupe.replicated-log.max-feature-level}.
 *
 * <p>To put a change behind a level:
 *
 * <ul>
 *   <li><b>New behaviour of an existing command, a new field, a new limit or a new snapshot
 *       format:</b> keep the level that {@link StateMachine#featureLevelIs} or {@code
 *       ReplicatedState.atFeatureLevel} passes in. Below the new level, behave exactly as the older
 *       build does. That includes ignoring a new field, because an older leader accepts the command
 *       without seeing it. Old logs are replayed at their old level, so keep the old behaviour.
 *   <li><b>A new command:</b> override {@code Ask.Change.requiredFeatureLevel}, or {@link
 *       StateMachine#fault(byte[], int)}. The leader then rejects the command below that level.
 *   <li><b>Outside the state machine:</b> read {@link Members#featureLevel} from the group's {@link
 *       ReplicatedLog.Status}.
 * </ul>
 */
public final class FeatureLevel {

  /** The level of builds that predate feature levels and therefore report none. */
  public static final int INITIAL = 0;

  /** The first level above {@link #INITIAL}. Compare with this constant to gate a change. */
  public static final int LEVEL_1 = 1;

  /** The level after {@link #LEVEL_1}. */
  public static final int LEVEL_2 = 2;

  /** The level after {@link #LEVEL_2}. */
  public static final int LEVEL_3 = 3;

  /** The level after {@link #LEVEL_3}. */
  public static final int LEVEL_4 = 4;

  /** The level after {@link #LEVEL_4}. */
  public static final int LEVEL_5 = 5;

  /** The highest level that this build supports. It grows, so never gate a change on it. */
  public static final int NEWEST = LEVEL_5;

  private FeatureLevel() {}
}
