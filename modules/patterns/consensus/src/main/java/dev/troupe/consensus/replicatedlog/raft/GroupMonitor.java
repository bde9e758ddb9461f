package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.quorum.QuorumHealth;
import dev.troupe.consensus.replicatedlog.GroupErrors;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Follower;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Reports a member's status and its group's health to the trace. It only reads the protocol state,
 * and needs no timer or message, because a member wakes at least once per election timeout.
 */
@API(status = API.Status.INTERNAL)
public final class GroupMonitor {

  private static final long SAMPLE_INTERVAL = Duration.ofMillis(500).toNanos();
  private static final long FOLLOWER_TIMEOUT = Duration.ofSeconds(5).toNanos();
  private static final long REMINDER_INTERVAL = Duration.ofMinutes(1).toNanos();

  /** A node that has just started needs time to join its cluster and to find the other voters. */
  private static final long STARTUP_GRACE = Duration.ofSeconds(10).toNanos();

  /** The voters of a new group seldom start in the same second. */
  private static final long BOOTSTRAP_GRACE = Duration.ofSeconds(30).toNanos();

  /** When a follower was last up to date, and the event that was reported since, if any. */
  private record Watched(long healthyAt, String reported) {}

  private final ReplicatedLogState protocol;
  private final Server server;
  private final Trace trace;
  private final GroupErrors errors;
  private final Predicate<NodeId> hasJustLeft;

  /** Two rounds of vote requests, each of which every running voter answers. */
  private final long voterTimeout;

  private final Map<NodeId, Long> heardAt = new TreeMap<>();
  private final Map<NodeId, Watched> followers = new TreeMap<>();
  private Role role;
  private boolean hasLeader = true;
  private boolean hasHadLeader;
  private long sampleAt;
  private long sampledLastIndex;
  private long leaderlessSince;

  /** The last time at which there was a leader, or too few voters to elect one. */
  private long electableSince;

  private List<NodeId> reportedMissing = List.of();
  private long remindAt;
  private boolean outageReported;

  public GroupMonitor(
      ReplicatedLogState protocol, Trace trace, GroupErrors errors, Predicate<NodeId> hasJustLeft) {
    this.protocol = protocol;
    this.server = protocol.server();
    this.trace = trace;
    this.errors = errors;
    this.hasJustLeft = hasJustLeft;
    this.voterTimeout = 2 * server.settings.timing().longest().toNanos();
  }

  public void heard(NodeId from, long now) {
    if (!hasLeader) {
      heardAt.put(from, now);
    }
  }

  /** Called after each step of the protocol, before its effects are taken. */
  public void observe(long now) {
    if (protocol.role() != role || role.leader().isPresent() != hasLeader) {
      roleChanged(now);
    } else if (now < sampleAt) {
      return;
    }
    sampleAt = now + SAMPLE_INTERVAL;
    Status status = protocol.status(0, now);
    if (!hasLeader && now - leaderlessSince >= voterTimeout) {
      checkVoters(now);
    }
    status.followers().forEach(follower -> checkFollower(follower, status, now));
    sampledLastIndex = status.last();
    measure(status);
  }

  public void stopped() {
    errors.missing.remove(server.group);
    trace.measure("member-stopped", "group", server.group);
  }

  private void roleChanged(long now) {
    role = protocol.role();
    followers.clear();
    if (hasLeader) {
      leaderlessSince = now;
      electableSince = now;
    }
    hasLeader = role.leader().isPresent();
    if (hasLeader) {
      hasHadLeader = true;
      if (outageReported) {
        server.report("quorum-regained", "seconds", seconds(now - leaderlessSince));
      }
      outageReported = false;
      heardAt.clear();
      waitFor(List.of());
    }
  }

  /**
   * A learner or an idle member sends no vote requests, so it cannot tell which voters are down.
   */
  private void checkVoters(long now) {
    List<Missing> initial = server.bootstrap().missing();
    List<NodeId> missing =
        server.isVoter() ? silentVoters(now) : initial.stream().map(Missing::node).toList();
    long seconds = seconds(now - leaderlessSince);
    long grace = server.isVoter() ? STARTUP_GRACE : BOOTSTRAP_GRACE;
    boolean isStarting = !hasHadLeader && now - leaderlessSince < grace;
    if (missing.isEmpty() || !server.isVoter() && !server.machine.user.allowsBootstrap()) {
      waitFor(List.of());
      if (!server.isVoter()) {
        electableSince = now;
      } else if (!outageReported && isStalled(now)) {
        outageReported = true;
        server.report("election-stalled", "seconds", seconds);
      }
      return;
    }
    electableSince = now;
    if (isStarting) {
      remindAt = now;
      boolean isNews = !missing.equals(reportedMissing);
      String names = waitFor(missing);
      if (isNews && !server.isVoter()) {
        server.report("bootstrap-pending", "missing", names);
      }
    } else if (!missing.equals(reportedMissing) || now >= remindAt) {
      remindAt = now + REMINDER_INTERVAL;
      String names = waitFor(missing);
      if (server.isVoter()) {
        outageReported = true;
        server.report("quorum-lost", "missing", names, "seconds", seconds);
      } else {
        Missing first = initial.getFirst();
        server.report(
            "bootstrap-waiting", "missing", names, "reason", first.node() + " " + first.why());
      }
    }
  }

  /**
   * A node that has just started finds the voters one by one, and the leader may be the last. The
   * time before a quorum responded went into joining the cluster, and says nothing about elections.
   */
  private boolean isStalled(long now) {
    long electable = now - electableSince;
    return electable >= 2 * voterTimeout && (hasHadLeader || electable >= STARTUP_GRACE);
  }

  /** Returns the voters that do not respond, or none if the others are a quorum. */
  private List<NodeId> silentVoters(long now) {
    long grace = server.votedFor().isPresent() ? server.firstVoteGrace() : 0;
    heardAt.values().removeIf(at -> now - at > voterTimeout + grace);
    var responding = new TreeSet<>(heardAt.keySet());
    responding.add(server.self);
    return server.electing().isMetBy(responding)
        ? List.of()
        : server.electing().voters().stream().filter(it -> !responding.contains(it)).toList();
  }

  /** Records the missing voters for the errors of this node's clients, and returns their names. */
  private String waitFor(List<NodeId> missing) {
    reportedMissing = missing;
    String names = missing.stream().map(NodeId::name).collect(Collectors.joining(", "));
    errors.missing.compute(server.group, (group, former) -> missing.isEmpty() ? null : names);
    return names;
  }

  /** A follower is up to date if it has what the leader had at the previous sample. */
  private void checkFollower(Follower follower, Status status, long now) {
    String name = follower.node().name();
    trace.measure(
        "follower-status", "group", server.group, "follower", name, "lag", follower.lag());
    Watched known = followers.computeIfAbsent(follower.node(), first -> new Watched(now, ""));
    boolean isExcused = hasJustLeft.test(follower.node());
    boolean responds = follower.roundTrip().isPresent();
    String problem = responds ? "follower-lagging" : "follower-unreachable";
    if (responds && follower.match() >= sampledLastIndex) {
      if (!known.reported().isEmpty()) {
        server.report(
            "follower-caught-up", "follower", name, "seconds", seconds(now - known.healthyAt()));
      }
      followers.put(follower.node(), new Watched(now, ""));
    } else if (now - known.healthyAt() >= FOLLOWER_TIMEOUT
        && !problem.equals(known.reported())
        && !isExcused) {
      int margin = status.health().orElseThrow().margin();
      server.report(problem, "follower", name, "lag", follower.lag(), "margin", margin);
      followers.put(follower.node(), new Watched(known.healthyAt(), problem));
    }
  }

  private void measure(Status status) {
    var health = status.health();
    trace.measure(
        "group-status",
        "group",
        server.group,
        "term",
        status.term(),
        "leading",
        health.isPresent() ? 1 : 0,
        "commit",
        status.commit(),
        "last",
        status.last(),
        "missing",
        reportedMissing.size(),
        "margin",
        health.map(it -> (double) it.margin()).orElse(Double.NaN),
        "latency",
        health.flatMap(QuorumHealth::latency).map(it -> it.toNanos() / 1e9).orElse(Double.NaN));
  }

  private static long seconds(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(nanos);
  }
}
