package dev.troupe.benchmarks.detection;

import dev.troupe.benchmarks.detection.History.Incarnation;
import dev.troupe.benchmarks.detection.Input.Heard;
import dev.troupe.benchmarks.detection.Input.Round;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * Computes from a schedule when heartbeats are sent and received, as {@code HeartbeatKeeper} would
 * on ordered links. A paused node sends and receives when it resumes, with timers before messages.
 */
final class HistoryLoop {

  /** A scheduled step. At equal times, timers come first, and then the order of scheduling. */
  private record Event(long at, boolean mail, long order, Runnable step) {}

  /** A node in its current incarnation. */
  private static final class Node {
    final int number;
    final SplittableRandom random;
    long incarnation;
    long sequence;
    List<Input> met;
    final BeatId[] newest;

    Node(int number, int nodes, SplittableRandom random) {
      this.number = number;
      this.random = random;
      this.newest = new BeatId[nodes];
    }
  }

  /** Identifies one of a node's heartbeats. Incarnations count from 1. */
  private record BeatId(long incarnation, long sequence) {}

  /** A heartbeat as its receiver sees it, with the echo of the receiver's own last heartbeat. */
  private record Beat(int from, BeatId id, long sentAt, BeatId echo) {}

  private final FaultSchedule schedule;
  private final long interval;
  private final double jitter;
  private final SplittableRandom network;
  private final List<Node> nodes = new ArrayList<>();
  private final List<Incarnation> incarnations = new ArrayList<>();
  private final long[][] newestArrival;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(
          Comparator.comparingLong(Event::at)
              .thenComparing(Event::mail)
              .thenComparingLong(Event::order));
  private long scheduled;

  private HistoryLoop(FaultSchedule schedule, Profile profile, long seed) {
    this.schedule = schedule;
    this.interval = profile.heartbeat().interval().toNanos();
    this.jitter = profile.heartbeat().jitter();
    this.network = new SplittableRandom(seed);
    this.newestArrival = new long[schedule.nodes()][schedule.nodes()];
    for (int i = 0; i < schedule.nodes(); i++) {
      nodes.add(new Node(i, schedule.nodes(), network.split()));
      for (Span incarnation : schedule.incarnations(i)) {
        Node node = nodes.get(i);
        at(incarnation.from(), false, () -> start(node, incarnation));
      }
    }
  }

  /**
   * Generates the history for one seed.
   *
   * @param profile gives the heartbeat interval and jitter
   */
  static History play(FaultSchedule schedule, Profile profile, long seed) {
    var loop = new HistoryLoop(schedule, profile, seed);
    while (!loop.events.isEmpty() && loop.events.peek().at() < schedule.end()) {
      loop.events.poll().step().run();
    }
    return new History(schedule, loop.incarnations);
  }

  private void at(long at, boolean mail, Runnable step) {
    events.add(new Event(at, mail, scheduled++, step));
  }

  private void start(Node node, Span incarnation) {
    node.incarnation++;
    node.sequence = 0;
    node.met = new ArrayList<>();
    Arrays.fill(node.newest, new BeatId(0, 0));
    incarnations.add(new Incarnation(node.number, incarnation, node.met));
    round(node, node.incarnation, incarnation.from());
  }

  private void round(Node node, long incarnation, long now) {
    if (incarnation != node.incarnation || !schedule.isUp(node.number, now)) {
      return;
    }
    long awake = schedule.awake(node.number, now);
    if (awake > now) {
      at(awake, false, () -> round(node, incarnation, awake));
      return;
    }
    node.sequence++;
    node.met.add(new Round(now, node.sequence));
    var id = new BeatId(incarnation, node.sequence);
    for (Node peer : nodes) {
      if (peer != node) {
        send(new Beat(node.number, id, now, node.newest[peer.number]), peer);
      }
    }
    long next = now + (long) (interval * (1 + jitter * (2 * node.random.nextDouble() - 1)));
    at(next, false, () -> round(node, incarnation, next));
  }

  private void send(Beat beat, Node to) {
    int from = beat.from();
    long now = beat.sentAt();
    boolean lost = schedule.conditions().loses(from, to.number, now, network);
    long arrival = now + schedule.conditions().latency(from, to.number, now, network);
    if (!lost) {
      long inOrder = Math.max(arrival, newestArrival[from][to.number] + 1);
      newestArrival[from][to.number] = inOrder;
      at(inOrder, true, () -> arrive(beat, to, inOrder));
    }
  }

  private void arrive(Beat beat, Node to, long now) {
    if (!schedule.isUp(to.number, now)) {
      return;
    }
    long awake = schedule.awake(to.number, now);
    if (awake > now) {
      at(awake, true, () -> arrive(beat, to, awake));
      return;
    }
    to.newest[beat.from()] = beat.id();
    long echoed = beat.echo().incarnation() == to.incarnation ? beat.echo().sequence() : 0;
    to.met.add(new Heard(now, beat.from(), beat.sentAt(), beat.id().incarnation(), echoed));
  }
}
