package dev.troupe.node.endpoints;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.quorum.QuorumHealth;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Follower;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Converts a group's status to its JSON response. */
final class GroupView {

  record Body(
      String group,
      String node,
      String role,
      long term,
      @JsonInclude Optional<String> leader,
      long leaseMs,
      long commit,
      long last,
      long stored,
      long snapshot,
      List<String> voters,
      List<String> outgoing,
      List<String> learners,
      List<FollowerBody> followers,
      @JsonInclude Optional<QuorumBody> quorum,
      long lastTerm,
      @JsonInclude Optional<RulesBody.Shown> rules,
      int featureLevel,
      List<MissingBody> missing) {}

  record MissingBody(String node, String why) {}

  record FollowerBody(
      String node, long match, long lag, String by, @JsonInclude Optional<Double> roundTripMs) {}

  record QuorumBody(
      int margin,
      List<String> silent,
      @JsonInclude Optional<String> slowestNeeded,
      @JsonInclude Optional<Double> latencyMs,
      List<String> preferred) {}

  private GroupView() {}

  static Body of(String group, Status status) {
    return new Body(
        group,
        status.node().name(),
        status.role().name().toLowerCase(Locale.ROOT).replace('_', '-'),
        status.term(),
        status.leader().map(NodeId::name),
        status.lease().toMillis(),
        status.commit(),
        status.last(),
        status.stored(),
        status.snapshot(),
        names(status.members().voters()),
        names(status.members().outgoing()),
        names(status.members().learners()),
        status.followers().stream().map(GroupView::follower).toList(),
        status.health().map(GroupView::health),
        status.lastTerm(),
        status.members().rules().map(RulesBody::shown),
        status.members().featureLevel(),
        status.missing().stream()
            .map(one -> new MissingBody(one.node().name(), one.why()))
            .toList());
  }

  private static FollowerBody follower(Follower follower) {
    return new FollowerBody(
        follower.node().name(),
        follower.match(),
        follower.lag(),
        follower.by(),
        follower.roundTrip().map(GroupView::millis));
  }

  private static QuorumBody health(QuorumHealth health) {
    return new QuorumBody(
        health.margin(),
        names(health.silent()),
        health.slowestNeeded().map(NodeId::name),
        health.latency().map(GroupView::millis),
        names(health.preferred()));
  }

  static List<String> names(Collection<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).toList();
  }

  private static double millis(Duration time) {
    return Math.round(time.toNanos() / 1e4) / 1e2;
  }
}
