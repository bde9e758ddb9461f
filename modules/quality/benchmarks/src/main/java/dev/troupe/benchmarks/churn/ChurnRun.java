package dev.troupe.benchmarks.churn;

import dev.troupe.benchmarks.churn.Case.End;
import dev.troupe.benchmarks.load.GossipCluster;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.Range;
import dev.troupe.membership.gossip.Status;
import dev.troupe.membership.gossip.View;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;

/** A rolling restart of the real actors in the simulation. */
final class ChurnRun implements AutoCloseable {

  private static final Duration LOOK = Duration.ofMillis(500);
  private static final Duration QUIET = Duration.ofSeconds(12);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Case run;
  private final Consumer<String> progress;
  private final View known;
  private final Map<NodeId, TrafficMeter> meters = new LinkedHashMap<>();
  private final Map<NodeId, Member> lives = new LinkedHashMap<>();
  private final List<MembershipRecorder> witnesses = new ArrayList<>();
  private final TreeSet<NodeId> falselyFailed = new TreeSet<>();
  private final Simulation simulation;
  private Optional<NodeId> leader = Optional.empty();
  private int leaders;
  private int agreedBatches;
  private long withheld;

  ChurnRun(Case run, long seed, Consumer<String> progress) {
    this.run = run;
    this.progress = progress;
    this.known = run.known();
    this.simulation =
        GossipCluster.simulation(seed, run.loss())
            .nodes(run.nodes(), this::guardian)
            .onEvent(this::report)
            .start();
  }

  private Behavior<?> guardian(NodeContext node) {
    View first = lives.containsKey(node.id()) ? View.EMPTY : known;
    var recorder = new MembershipRecorder(first, this::failed);
    witnesses.add(recorder);
    TrafficMeter meter = meters.computeIfAbsent(node.id(), id -> new TrafficMeter());
    var member = new Member(run, node, meter, first, recorder);
    lives.put(node.id(), member);
    return member.behavior();
  }

  private void failed(Entry entry) {
    boolean up = simulation.node(entry.origin().name()).isUp();
    if (up && lives.get(entry.origin()).isOfThisLife(entry)) {
      falselyFailed.add(entry.origin());
    }
  }

  private void report(TraceEvent event) {
    withheld += event.what().equals("gossip-traffic") ? event.number("withheld") : 0;
  }

  /** Runs all batches, and then waits for convergence. */
  ChurnResult churn() {
    pass(QUIET);
    for (int batch = 0; batch < run.batches(); batch++) {
      List<SimulatedNode> nodes =
          run.batch(batch).stream().map(id -> simulation.node(id.name())).toList();
      nodes.forEach(this::end);
      pass(Case.AWAY);
      nodes.forEach(SimulatedNode::kill); // those that have not left yet
      nodes.forEach(SimulatedNode::restart);
      boolean last = batch == run.batches() - 1;
      Optional<Duration> time = untilAllAgree(last);
      agreedBatches += time.isPresent() ? 1 : 0;
      progress.accept(
          "  batch %d of %d: %s"
              .formatted(
                  batch + 1,
                  run.batches(),
                  time.map(t -> "agreed after " + ChurnResult.seconds(t) + " s")
                      .orElse("not agreed")));
      if (last) {
        pass(Case.PAUSE);
        return churned(time);
      }
    }
    throw new IllegalArgumentException("a churn has one batch at least, not " + run.batches());
  }

  private void end(SimulatedNode node) {
    if (run.end() == End.CRASH) {
      node.kill();
    } else {
      lives.get(node.id()).leave(node);
    }
  }

  private void pass(Duration time) {
    for (Duration left = time; left.isPositive(); left = left.minus(LOOK)) {
      look();
    }
  }

  /**
   * Runs for the pause between batches or, after the last batch, until convergence.
   *
   * @return the time until convergence, if it was reached
   */
  private Optional<Duration> untilAllAgree(boolean last) {
    Duration start = simulation.time();
    Duration limit = last ? TIMEOUT : Case.PAUSE;
    Optional<Duration> when = Optional.empty();
    while (simulation.time().minus(start).compareTo(limit) < 0 && !(last && when.isPresent())) {
      look();
      if (when.isEmpty() && agree()) {
        when = Optional.of(simulation.time().minus(start));
      }
    }
    return when;
  }

  private void look() {
    simulation.runFor(LOOK);
    for (SimulatedNode node : simulation.nodes()) {
      if (node.isUp() && lives.get(node.id()).isGone()) {
        node.kill(); // it has left, so its process exits
      }
    }
    Optional<NodeId> now = named();
    if (!now.equals(leader)) {
      leader = now;
      leaders++;
    }
  }

  /** Returns whether all nodes are running and have the same view, with every member up. */
  private boolean agree() {
    for (SimulatedNode node : simulation.nodes()) {
      lives.get(node.id()).show(node);
    }
    simulation.runFor(Duration.ofNanos(1));
    View first = lives.get(GossipCluster.node(1)).view();
    Range range = first.range();
    return first.size() == run.nodes()
        && lives.values().stream().allMatch(member -> member.view().range().equals(range))
        && first.entries().stream().allMatch(entry -> entry.status() == Status.UP);
  }

  /** Returns the leader that most running nodes name. */
  private Optional<NodeId> named() {
    Map<Optional<NodeId>, Integer> votes = new LinkedHashMap<>();
    for (SimulatedNode node : simulation.nodes()) {
      if (node.isUp()) {
        votes.merge(lives.get(node.id()).leader(), 1, Integer::sum);
      }
    }
    return votes.entrySet().stream().max(Map.Entry.comparingByValue()).get().getKey();
  }

  private ChurnResult churned(Optional<Duration> time) {
    List<Double> kilobits =
        meters.values().stream().map(TrafficMeter::maxKilobits).sorted().toList();
    double bytes = meters.values().stream().mapToLong(TrafficMeter::bytes).sum();
    double messages = meters.values().stream().mapToLong(TrafficMeter::messages).sum();
    return new ChurnResult(
        kilobits.getLast(),
        kilobits.get(kilobits.size() / 2),
        TrafficMeter.kilobits(bytes / run.nodes(), simulation.time()),
        messages / run.nodes() / simulation.time().toSeconds(),
        withheld / (withheld + messages),
        time,
        agreedBatches,
        falselyFailed.size(),
        simulation.timesReached("refuted"),
        witnesses.stream().mapToInt(MembershipRecorder::cameBack).sum(),
        leaders - 1,
        lives.values().stream().map(Member::leader).distinct().count() == 1 && agree());
  }

  @Override
  public void close() {
    simulation.close();
  }
}
