package dev.troupe.core.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigValue;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The table of renamed settings. Code reads only the current names, from a configuration to which
 * {@link #apply} has moved the values of the former names. {@link Keys} does that automatically.
 *
 * <p>Both names have a default: the current one in its module's {@code reference.conf}, and the
 * former one in {@code troupe-deprecated.conf}, so that it can still be read and substituted. A
 * value's origin shows whether it is a default or was set by the user.
 */
@API(status = API.Status.INTERNAL)
public final class RenamedSettings {

  /** The key {@code former} in {@code block} is now called {@code current}. */
  public record Rename(String block, String former, String current) {}

  /** All renamed settings. */
  public static final List<Rename> TABLE =
      List.of(
          new Rename("troupe.accounts", "homes", "owners"),
          new Rename("troupe.accounts", "opening", "opening-balance"),
          new Rename("troupe.anti-entropy", "every", "interval"),
          new Rename("troupe.anti-entropy", "tombstones", "tombstone-ttl"),
          new Rename("troupe.cluster-journal", "copies", "replication-factor"),
          new Rename("troupe.cluster-journal", "patience", "timeout"),
          new Rename("troupe.cluster-read-journal", "poll-every", "poll-interval"),
          new Rename("troupe.cluster-state-store", "poll-every", "poll-interval"),
          new Rename("troupe.coordination", "lease", "lease-ttl"),
          new Rename("troupe.coordination", "patience", "timeout"),
          new Rename("troupe.cqrs", "batch", "batch-size"),
          new Rename("troupe.cqrs", "pause", "retry-interval"),
          new Rename("troupe.gossip", "alone-after", "join-timeout"),
          new Rename("troupe.gossip", "budget", "bytes-per-second"),
          new Rename("troupe.gossip", "hotness", "retransmit-multiplier"),
          new Rename("troupe.gossip", "listed", "max-listed-members"),
          new Rename("troupe.gossip", "message-limit", "max-message-bytes"),
          new Rename("troupe.gossip", "suspicion-time", "suspicion-timeout"),
          new Rename("troupe.gossip", "tombstone-time", "tombstone-ttl"),
          new Rename("troupe.heartbeat", "watched-by", "monitored-by"),
          new Rename("troupe.heartbeat.profiles.default", "max-patience", "max-timeout-multiplier"),
          new Rename("troupe.heartbeat.profiles.default", "most-failures", "max-failed-fraction"),
          new Rename("troupe.hints", "gather-bytes", "max-buffered-bytes"),
          new Rename("troupe.hints", "hand-over", "handover-timeout"),
          new Rename("troupe.hints", "outstanding", "max-in-flight"),
          new Rename("troupe.hints", "patience", "timeout"),
          new Rename("troupe.hints", "retry", "retry-interval"),
          new Rename("troupe.ledger.sessions", "longest-retry", "max-retry-duration"),
          new Rename("troupe.orders", "former-homes", "former-owners"),
          new Rename("troupe.orders", "homes", "owners"),
          new Rename("troupe.orders.retry", "attempts", "max-attempts"),
          new Rename("troupe.orders.retry", "factor", "exponential-backoff-multiplier"),
          new Rename("troupe.orders.retry", "first", "wait-duration"),
          new Rename("troupe.orders.retry", "most", "exponential-max-wait-duration"),
          new Rename("troupe.orders.retry", "patience", "timeout"),
          new Rename("troupe.outbox", "patience", "timeout"),
          new Rename("troupe.paxos", "longest-retry", "exponential-max-wait-duration"),
          new Rename("troupe.paxos", "patience", "timeout"),
          new Rename("troupe.paxos", "shortest-retry", "wait-duration"),
          new Rename("troupe.registers", "patience", "timeout"),
          new Rename("troupe.replicated-log", "answers-per-session", "responses-per-session"),
          new Rename("troupe.replicated-log", "longest-timeout", "max-election-timeout"),
          new Rename("troupe.replicated-log", "patience", "timeout"),
          new Rename("troupe.replicated-log", "shortest-timeout", "min-election-timeout"),
          new Rename(
              "troupe.resilience.default.circuit-breaker", "least-patience", "min-call-timeout"),
          new Rename("troupe.resilience.default.retry.budget", "most", "max-retries"),
          new Rename("troupe.saga", "homes", "owners"),
          new Rename("troupe.saga", "most-ended", "max-finished"),
          new Rename("troupe.saga", "most-recovering", "max-recovering"),
          new Rename("troupe.saga", "most-running", "max-running"),
          new Rename("troupe.saga", "most-waiting", "max-waiting"),
          new Rename("troupe.saga.sessions", "longest-retry", "max-retry-duration"),
          new Rename("troupe.shipping", "fastest", "min-duration"),
          new Rename("troupe.shipping", "slowest", "max-duration"),
          new Rename("troupe.shop.sessions", "longest-retry", "max-retry-duration"),
          new Rename("troupe.store", "copies", "replication-factor"),
          new Rename("troupe.store", "patience", "timeout"),
          new Rename("troupe.two-phase", "lifespan", "decision-ttl"),
          new Rename("troupe.two-phase", "patience", "timeout"));

  private static final String FORMER_DEFAULTS_FILE = "troupe-deprecated.conf";

  private static final Config FORMER_DEFAULTS =
      ConfigFactory.parseResources(RenamedSettings.class.getClassLoader(), FORMER_DEFAULTS_FILE);

  private static volatile ConfigValue newest; // the last block `troupe` that had nothing to move

  private RenamedSettings() {}

  /**
   * Moves every value that is set under a former name to its current name.
   *
   * @throws SettingsException if both names are set, to different values
   */
  public static Config apply(Config config) {
    ConfigValue block = config.root().get("troupe");
    Config result = block == newest ? config : apply(config, "troupe", "troupe");
    if (result == config) {
      newest = block;
    }
    return result;
  }

  /**
   * Like {@link #apply(Config)}, for a user-named block at {@code path} that has the keys of the
   * block {@code template}. Call it before merging the two, so that the block's value overrides the
   * template's whichever name each uses.
   */
  public static Config apply(Config config, String path, String template) {
    Config result = config;
    for (Rename rename : TABLE) {
      if ((rename.block() + ".").startsWith(template + ".")) {
        result = move(result, path + rename.block().substring(template.length()), rename);
      }
    }
    return result;
  }

  /** Returns whether all of this value comes from the defaults of the former names. */
  public static boolean isFormerDefault(ConfigValue value) {
    return FORMER_DEFAULTS_FILE.equals(value.origin().resource());
  }

  private static Config move(Config config, String block, Rename rename) {
    String former = block + "." + rename.former();
    String current = block + "." + rename.current();
    if (!config.hasPath(former)) {
      return config;
    }
    ConfigValue value = config.getValue(former);
    boolean hasCurrent = config.hasPath(current);
    // A substitution keeps the origin of another key's default, so the value is compared too.
    boolean isDefault =
        isFormerDefault(value)
            && value.equals(FORMER_DEFAULTS.getValue(rename.block() + "." + rename.former()));
    if (isDefault && (hasCurrent || block.equals(rename.block()))) {
      return config;
    }
    if (hasCurrent && conflicts(config.getValue(current), value)) {
      throw SettingsException.of(
          config,
          current,
          "its former name is set to a different value, %s = %s (%s); remove one of the two"
              .formatted(former, value.render(), value.origin().description()));
    }
    var origin = ConfigOriginFactory.newSimple(value.origin().description() + ", as " + former);
    return config.withoutPath(former).withValue(current, value.withOrigin(origin));
  }

  /** Values are compared as text, because a system property is a string even if it is a number. */
  private static boolean conflicts(ConfigValue current, ConfigValue former) {
    return !"reference.conf".equals(current.origin().resource())
        && !current.equals(former)
        && !current.unwrapped().toString().equals(former.unwrapped().toString());
  }
}
