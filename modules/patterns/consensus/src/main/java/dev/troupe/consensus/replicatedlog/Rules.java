package dev.troupe.consensus.replicatedlog;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.quorum.NamedRule;
import dev.troupe.consensus.quorum.QuorumRule;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The parameters that must be the same on all members of a group, and are therefore recorded in its
 * log. They start as the first leader's settings, and {@link ReplicatedLog.ChangeRules} changes
 * them. From {@link FeatureLevel#LEVEL_3}, a limit also follows its setting when that changes to
 * the same value on all voters.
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
   * In the log, a limit that an operator has set has a second entry under this prefix: the value
   * that its setting had then. Only another value of the setting changes that limit.
   */
  private static final String OVERRIDDEN = "overridden-setting:";

  private static final String SESSIONS = "troupe.replicated-log.max-sessions";
  private static final String RESPONSES = "troupe.replicated-log.responses-per-session";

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

  /** Returns these rules at another level, and without the overridden settings. */
  Rules atFeatureLevel(int level) {
    return new Rules(quorum, sessions, answersEach, effectiveLimits(), level);
  }

  @API(status = API.Status.INTERNAL)
  public SortedMap<String, Long> effectiveLimits() {
    var effective = new TreeMap<>(limits);
    effective.keySet().removeIf(name -> name.startsWith(OVERRIDDEN));
    return effective;
  }

  @API(status = API.Status.INTERNAL)
  public SortedMap<String, Long> overriddenSettings() {
    var overridden = new TreeMap<String, Long>();
    limits
        .subMap(OVERRIDDEN, OVERRIDDEN + Character.MAX_VALUE)
        .forEach((name, value) -> overridden.put(name.substring(OVERRIDDEN.length()), value));
    return overridden;
  }

  private Rules withOverridden(SortedMap<String, Long> settings) {
    var all = effectiveLimits();
    settings.forEach((name, value) -> all.put(OVERRIDDEN + name, value));
    return new Rules(quorum, sessions, answersEach, all, featureLevel);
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
    var next = new Rules(quorum, sessions, answersEach, raised, level);
    // Earlier levels do not record the origin of a limit, so any difference may be an operator's.
    return featureLevel < FeatureLevel.LEVEL_3 ? next.overriding(of(settings), settings) : next;
  }

  /** Returns the limits by name, including those of the sessions. */
  @API(status = API.Status.INTERNAL)
  public SortedMap<String, Long> allLimits() {
    var all = effectiveLimits();
    all.put(SESSIONS, (long) sessions);
    all.put(RESPONSES, (long) answersEach);
    return all;
  }

  /** Returns these rules, in which each limit that differs from before overrides its setting. */
  @API(status = API.Status.INTERNAL)
  public Rules overriding(Rules before, ReplicatedLogSettings settings) {
    if (featureLevel < FeatureLevel.LEVEL_3) {
      return this;
    }
    var overridden = of(settings).allLimits();
    overridden
        .keySet()
        .removeIf(name -> Objects.equals(allLimits().get(name), before.allLimits().get(name)));
    before.overriddenSettings().forEach(overridden::putIfAbsent);
    overridden.entrySet().removeAll(allLimits().entrySet());
    return withOverridden(overridden);
  }

  /** Returns the limits whose settings have changed since these rules took or overrode them. */
  @API(status = API.Status.INTERNAL)
  public SortedMap<String, Long> changedIn(ReplicatedLogSettings settings) {
    var known = allLimits();
    known.putAll(overriddenSettings());
    var changed = of(settings).allLimits();
    changed.entrySet().removeAll(known.entrySet());
    return changed;
  }

  /** Returns these rules with the values of changed settings. */
  @API(status = API.Status.INTERNAL)
  public Rules adopting(SortedMap<String, Long> changed) {
    var all = allLimits();
    all.putAll(changed);
    int maxSessions = Math.toIntExact(all.remove(SESSIONS));
    int responses = Math.toIntExact(all.remove(RESPONSES));
    var overridden = overriddenSettings();
    overridden.keySet().removeAll(changed.keySet());
    return new Rules(quorum, maxSessions, responses, all, featureLevel).withOverridden(overridden);
  }

  @API(status = API.Status.INTERNAL)
  public static Rules of(ReplicatedLogSettings settings) {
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
