package dev.troupe.consensus.replicatedlog;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.quorum.NamedRule;
import dev.troupe.consensus.quorum.QuorumRule;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parameters that must be the same on all members of a group, and are therefore recorded in its
 * log. They start as the first leader's settings, and {@link ReplicatedLog.ChangeRules} changes
 * them.
 *
 * @param quorum the quorum rule; empty if the application supplies its own in code
 * @param sessions the maximum number of client sessions
 * @param answersEach the number of replies cached for each session
 * @param limits the state machine's limits (see {@link StateMachine#follow}) and the {@link
 *     SizeLimits}
 * @param featureLevel see {@link FeatureLevel}. Only the leader raises it; {@link
 *     ReplicatedLog.ChangeRules} ignores it
 */
public record Rules(
    Optional<NamedRule> quorum,
    int sessions,
    int answersEach,
    SortedMap<String, Long> limits,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int featureLevel) {

  /**
   * @throws IllegalArgumentException if {@code sessions} or {@code answersEach} is less than 1
   */
  public Rules {
    if (sessions < 1 || answersEach < 1) {
      throw new IllegalArgumentException(
          "%d sessions with %d answers each: use 1 or more of both"
              .formatted(sessions, answersEach));
    }
    limits = Collections.unmodifiableSortedMap(new TreeMap<>(limits));
  }

  /** Creates rules at {@link FeatureLevel#INITIAL}. */
  public Rules(
      Optional<NamedRule> quorum, int sessions, int answersEach, SortedMap<String, Long> limits) {
    this(quorum, sessions, answersEach, limits, FeatureLevel.INITIAL);
  }

  Rules atFeatureLevel(int level) {
    return new Rules(quorum, sessions, answersEach, limits, level);
  }

  /**
   * Returns these rules at a level that bounds replies. A group that was set up for commands larger
   * than the default bound gets a bound that fits them, unless it already has one.
   */
  Rules raisedTo(int level, ReplicatedLogSettings settings) {
    var raised = new TreeMap<>(limits);
    int command = settings.waiting().commandBytes();
    if (level >= FeatureLevel.LEVEL_1 && command > SizeLimits.DEFAULT.replyBytes()) {
      raised.putIfAbsent(SizeLimits.MAX_REPLY_BYTES, 2L * command);
    }
    return new Rules(quorum, sessions, answersEach, raised, level);
  }

  static Rules of(ReplicatedLogSettings settings) {
    return new Rules(
        settings.quorum() instanceof NamedRule named ? Optional.of(named) : Optional.empty(),
        settings.clients().sessions(),
        settings.clients().answersEach(),
        settings.limits());
  }

  /**
   * @param own the application's rule, used if these rules name none
   */
  QuorumRule quorumOr(QuorumRule own) {
    return quorum.isPresent() ? quorum.get() : own;
  }
}
