package dev.troupe.consensus.replicatedlog;

import com.typesafe.config.Config;
import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.consensus.quorum.QuorumSettings;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.RenamedSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings of one group. {@code reference.conf} explains each under {@code
 * troupe.replicated-log}.
 *
 * @param founders the initial voters. After bootstrap, the log records the members
 * @param quorum the quorum rule; the same on all members
 * @param protocolTrace whether each protocol step is traced as a line of JSON
 * @param limits the state machine's limits, see {@link #withLimits}
 * @param zones the zone of each node, for reads from nodes without a member; may be empty
 * @param maxFeatureLevel the highest {@link FeatureLevel} that this member agrees to
 */
public record ReplicatedLogSettings(
    Members founders,
    QuorumRule quorum,
    Timing timing,
    Pipeline pipeline,
    Waiting waiting,
    Snapshots snapshots,
    Clients clients,
    boolean protocolTrace,
    SortedMap<String, Long> limits,
    SortedMap<NodeId, String> zones,
    int maxFeatureLevel) {

  public ReplicatedLogSettings {
    maxFeatureLevel = Math.min(maxFeatureLevel, FeatureLevel.NEWEST);
    limits = Collections.unmodifiableSortedMap(new TreeMap<>(limits));
    zones = Collections.unmodifiableSortedMap(new TreeMap<>(zones));
  }

  /** Creates settings that allow the newest feature level. */
  public ReplicatedLogSettings(
      Members founders,
      QuorumRule quorum,
      Timing timing,
      Pipeline pipeline,
      Waiting waiting,
      Snapshots snapshots,
      Clients clients,
      boolean protocolTrace,
      SortedMap<String, Long> limits,
      SortedMap<NodeId, String> zones) {
    this(
        founders,
        quorum,
        timing,
        pipeline,
        waiting,
        snapshots,
        clients,
        protocolTrace,
        limits,
        zones,
        FeatureLevel.NEWEST);
  }

  /** Creates settings without zones. */
  public ReplicatedLogSettings(
      Members founders,
      QuorumRule quorum,
      Timing timing,
      Pipeline pipeline,
      Waiting waiting,
      Snapshots snapshots,
      Clients clients,
      boolean protocolTrace,
      SortedMap<String, Long> limits) {
    this(
        founders,
        quorum,
        timing,
        pipeline,
        waiting,
        snapshots,
        clients,
        protocolTrace,
        limits,
        Collections.emptySortedMap());
  }

  /** Creates settings without zones or state machine limits. */
  public ReplicatedLogSettings(
      Members founders,
      QuorumRule quorum,
      Timing timing,
      Pipeline pipeline,
      Waiting waiting,
      Snapshots snapshots,
      Clients clients,
      boolean protocolTrace) {
    this(
        founders,
        quorum,
        timing,
        pipeline,
        waiting,
        snapshots,
        clients,
        protocolTrace,
        Collections.emptySortedMap());
  }

  private static final String PATH = "troupe.replicated-log";
  private static final String VOTERS = "troupe.voters";
  private static final Duration MILLISECOND = Duration.ofMillis(1);
  private static final int GIBIBYTE = 1 << 30;

  /**
   * The timing of elections and leases.
   *
   * @param heartbeat the mean interval between a leader's heartbeats
   * @param jitter the fraction of the interval by which a heartbeat may be early or late
   * @param shortest the minimum election timeout. For this long after a leader's message, a member
   *     neither stands for election nor votes
   * @param longest the maximum election timeout; each timeout is chosen uniformly between the two
   * @param lease the leader's lease, counted from the sending of a message that a quorum
   *     acknowledged
   * @param drift the fraction by which one member's clock may be slower than another's
   * @param preVote whether an election starts with a pre-vote
   */
  public record Timing(
      Duration heartbeat,
      double jitter,
      Duration shortest,
      Duration longest,
      Duration lease,
      double drift,
      boolean preVote) {}

  /**
   * The limits on replication to each follower.
   *
   * @param depth the maximum number of messages with entries in flight
   * @param bytes the maximum size of the entries in flight
   * @param batchEntries the maximum number of entries in one message
   * @param batchBytes the maximum size of one message, unless a single entry is larger
   * @param resendAfter how long to wait for a response before sending again
   */
  public record Pipeline(
      int depth, int bytes, int batchEntries, int batchBytes, Duration resendAfter) {}

  /**
   * The limits on requests that a leader accepts.
   *
   * @param entries the maximum number of uncommitted entries
   * @param bytes the maximum size of the uncommitted entries
   * @param commandBytes the maximum size of one command
   * @param patience the timeout of a request
   */
  public record Waiting(int entries, int bytes, int commandBytes, Duration patience) {}

  /**
   * The settings of log compaction.
   *
   * @param everyEntries the number of applied entries between snapshots
   * @param everyBytes the size of the applied entries between snapshots
   * @param trailing the number of entries before a snapshot that stay in memory for slow followers
   * @param chunkBytes the size of the chunks in which a snapshot is sent
   */
  public record Snapshots(int everyEntries, int everyBytes, int trailing, int chunkBytes) {}

  /**
   * The limits on client sessions. They take effect through the {@link Rules}.
   *
   * @param sessions the maximum number of sessions
   * @param answersEach the number of replies cached for each session
   */
  public record Clients(int sessions, int answersEach) {}

  /**
   * Reads a group's settings from {@code troupe.replicated-log.groups.GROUP}, with {@code
   * troupe.replicated-log} as the fallback. Its voters default to {@code troupe.voters}.
   *
   * @throws dev.troupe.core.settings.SettingsException naming the key of an invalid value
   */
  public static ReplicatedLogSettings from(Config config, String group) {
    String own = PATH + ".groups." + group;
    Config all = RenamedSettings.apply(config);
    if (all.hasPath(own)) {
      all = RenamedSettings.apply(all, own, PATH).getConfig(own).atPath(PATH).withFallback(all);
    }
    var keys = new Keys(all);
    Members founders = founders(keys);
    FrameLimit frame = FrameLimit.of(config);
    checkFrame(keys, frame);
    return new ReplicatedLogSettings(
        founders,
        QuorumSettings.rule(all, PATH + ".quorum", new TreeSet<>(founders.voters())),
        timing(keys),
        pipeline(keys, frame),
        waiting(keys),
        snapshots(keys, frame),
        clients(keys),
        keys.flag(PATH + ".protocol-trace"),
        Collections.emptySortedMap(),
        zones(all, keys, founders),
        keys.integer(PATH + ".max-feature-level", FeatureLevel.INITIAL, Integer.MAX_VALUE));
  }

  /** Returns these settings with another quorum rule. */
  public ReplicatedLogSettings withQuorum(QuorumRule other) {
    return new ReplicatedLogSettings(
        founders,
        other,
        timing,
        pipeline,
        waiting,
        snapshots,
        clients,
        protocolTrace,
        limits,
        zones,
        maxFeatureLevel);
  }

  /**
   * Returns these settings with the state machine's limits. Members take them from the log; {@link
   * Rules} says when they are written to it.
   */
  public ReplicatedLogSettings withLimits(SortedMap<String, Long> others) {
    return new ReplicatedLogSettings(
        founders,
        quorum,
        timing,
        pipeline,
        waiting,
        snapshots,
        clients,
        protocolTrace,
        others,
        zones,
        maxFeatureLevel);
  }

  /** Returns the initial voters in the node's zone; none if the node is in no zone. */
  List<NodeId> near(NodeId node) {
    String zone = zones.get(node);
    return zone == null
        ? List.of()
        : founders.all().stream().filter(member -> zone.equals(zones.get(member))).toList();
  }

  private static void checkFrame(Keys keys, FrameLimit frame) {
    String key = PATH + ".max-command-bytes";
    if (keys.integer(key, 1, GIBIBYTE) > frame.maxForAnyRecipient()) {
      throw keys.refuse(
          key,
          "a message between nodes carries at most %d bytes: lower this setting, or raise %s on all nodes"
              .formatted(frame.maxForAnyRecipient(), FrameLimit.FRAME_SIZE));
    }
  }

  private static Members founders(Keys keys) {
    String own = PATH + ".voters";
    String key = keys.texts(own).isEmpty() && !keys.texts(VOTERS).isEmpty() ? VOTERS : own;
    return keys.validated(
        key, () -> Members.of(keys.texts(key).stream().map(NodeId::new).toList()));
  }

  /** A voter that is misspelt or omitted here would count as far from every node. */
  private static SortedMap<NodeId, String> zones(Config config, Keys keys, Members founders) {
    var zones = QuorumSettings.zones(config, PATH);
    for (NodeId voter : founders.voters()) {
      if (!zones.isEmpty() && !zones.containsKey(voter)) {
        throw keys.refuse(
            PATH + ".zones", "voter %s is in no zone: add it to one".formatted(voter));
      }
    }
    return zones;
  }

  private static Timing timing(Keys keys) {
    Duration heartbeat = keys.duration(PATH + ".heartbeat-interval", MILLISECOND);
    Duration shortest = keys.duration(PATH + ".min-election-timeout", MILLISECOND);
    Duration longest = keys.duration(PATH + ".max-election-timeout", MILLISECOND);
    Duration lease = keys.duration(PATH + ".lease", MILLISECOND);
    double drift = keys.number(PATH + ".max-clock-drift", 0, 0.5);
    double jitter = keys.number(PATH + ".heartbeat-jitter", 0, 0.5);
    if (shortest.compareTo(heartbeat.multipliedBy(2)) < 0) {
      throw keys.refuse(
          PATH + ".min-election-timeout",
          "make it at least twice heartbeat-interval, or one late heartbeat starts an election");
    }
    if (longest.compareTo(shortest) <= 0) {
      throw keys.refuse(
          PATH + ".max-election-timeout",
          "make it longer than min-election-timeout, or candidates split the vote indefinitely");
    }
    // While the leader's clock counts the lease, a faster clock counts up to lease / (1 - drift).
    // That must not exceed the time for which a follower withholds its vote (thesis §6.4.1).
    long bound = (long) (shortest.toNanos() * (1 - drift));
    if (lease.toNanos() > bound) {
      throw keys.refuse(
          PATH + ".lease",
          "make it at most min-election-timeout less max-clock-drift, %d ms, or two leaders may hold one"
              .formatted(Duration.ofNanos(bound).toMillis()));
    }
    if (lease.toNanos() <= heartbeat.toNanos() * (1 + jitter)) {
      throw keys.refuse(
          PATH + ".lease",
          "make it longer than heartbeat-interval with its jitter, or it expires between two heartbeats");
    }
    keys.duration(PATH + ".leader-timeout", Duration.ZERO); // fails here, not in the member
    return new Timing(
        heartbeat, jitter, shortest, longest, lease, drift, keys.flag(PATH + ".pre-vote"));
  }

  private static Pipeline pipeline(Keys keys, FrameLimit frame) {
    int batch = keys.integer(PATH + ".batch-bytes", 1, GIBIBYTE);
    int bytes = keys.integer(PATH + ".pipeline-bytes", 1, GIBIBYTE);
    if (bytes < batch) {
      throw keys.refuse(
          PATH + ".pipeline-bytes",
          "make it at least batch-bytes = " + batch + ", the size of one message");
    }
    return new Pipeline(
        keys.integer(PATH + ".pipeline-depth", 1, 10_000),
        bytes,
        keys.integer(PATH + ".batch-entries", 1, 1_000_000),
        (int) Math.min(batch, frame.maxPayload()),
        keys.duration(PATH + ".resend-after", MILLISECOND));
  }

  private static Waiting waiting(Keys keys) {
    int bytes = keys.integer(PATH + ".max-waiting-bytes", 1, GIBIBYTE);
    int command = keys.integer(PATH + ".max-command-bytes", 1, GIBIBYTE);
    if (bytes < command) {
      throw keys.refuse(
          PATH + ".max-waiting-bytes",
          "make it at least max-command-bytes = "
              + command
              + ", or a command of that size is never accepted");
    }
    return new Waiting(
        keys.integer(PATH + ".max-waiting-entries", 1, 10_000_000),
        bytes,
        command,
        keys.duration(PATH + ".timeout", MILLISECOND));
  }

  private static Snapshots snapshots(Keys keys, FrameLimit frame) {
    return new Snapshots(
        keys.integer(PATH + ".snapshot-every-entries", 1, Integer.MAX_VALUE),
        keys.integer(PATH + ".snapshot-every-bytes", 1, Integer.MAX_VALUE),
        keys.integer(PATH + ".trailing-entries", 0, Integer.MAX_VALUE),
        (int)
            Math.min(
                keys.integer(PATH + ".snapshot-chunk-bytes", 1, GIBIBYTE), frame.maxPayload()));
  }

  private static Clients clients(Keys keys) {
    return new Clients(
        keys.integer(PATH + ".max-sessions", 1, 10_000_000),
        keys.integer(PATH + ".responses-per-session", 1, 1_000_000));
  }
}
