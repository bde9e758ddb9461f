package dev.troupe.benchmarks.detection;

import dev.troupe.benchmarks.detection.History.Incarnation;
import dev.troupe.benchmarks.detection.Input.Heard;
import dev.troupe.membership.health.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares the verdicts of one incarnation of a watcher with the ground truth. See {@link
 * DetectionTable} for the definitions.
 */
final class VerdictChecker implements Replay.Observer {

  private static final long NOT = -1;

  private record Crash(int node, Span span) {}

  private final Counts tally;
  private final List<List<Span>> absences;
  private final Deque<Crash> deaths; // those that this incarnation observes in full
  private final long[] newestSentAt;
  private final long[] suspectSince;
  private final long[] failedSince;

  VerdictChecker(FaultSchedule schedule, Incarnation incarnation, Duration promise, Counts tally) {
    this.tally = tally;
    this.absences =
        IntStream.range(0, schedule.nodes()).mapToObj(i -> schedule.absences(i, promise)).toList();
    this.deaths =
        new ArrayDeque<>(
            IntStream.range(0, schedule.nodes())
                .filter(i -> i != incarnation.node())
                .boxed()
                .flatMap(i -> schedule.crashes().get(i).stream().map(span -> new Crash(i, span)))
                .filter(death -> incarnation.span().from() <= death.span().from())
                .filter(death -> death.span().until() <= incarnation.span().until())
                .sorted(Comparator.comparingLong(death -> death.span().until()))
                .toList());
    this.newestSentAt = new long[schedule.nodes()];
    this.suspectSince = new long[schedule.nodes()];
    this.failedSince = new long[schedule.nodes()];
    Arrays.fill(newestSentAt, NOT);
    Arrays.fill(suspectSince, NOT);
    Arrays.fill(failedSince, NOT);
  }

  @Override
  public void reached(long now) {
    while (!deaths.isEmpty() && deaths.peek().span().until() <= now) {
      Crash death = deaths.poll();
      long at = death.span().from();
      tally.detected(since(suspectSince[death.node()], at), since(failedSince[death.node()], at));
    }
  }

  private static long since(long held, long death) {
    return held == NOT ? Counts.MISSED : Math.max(0, held - death);
  }

  @Override
  public void heard(Heard beat) {
    newestSentAt[beat.from()] = beat.sentAt();
  }

  @Override
  public void changed(int peer, Level to, long at) {
    switch (to) {
      case UNKNOWN, HEALTHY -> {
        suspectSince[peer] = NOT;
        failedSince[peer] = NOT;
      }
      case SUSPECT -> suspect(peer, at);
      case FAILED -> {
        suspect(peer, at);
        if (failedSince[peer] == NOT) {
          failedSince[peer] = at;
          tally.wrongFailures += isWrong(peer, at) ? 1 : 0;
        }
      }
    }
  }

  private void suspect(int peer, long at) {
    if (suspectSince[peer] == NOT) {
      suspectSince[peer] = at;
      tally.wrongSuspicions += isWrong(peer, at) ? 1 : 0;
    }
  }

  /**
   * A verdict is false unless the peer is unavailable, or nothing that it sent since has arrived.
   */
  private boolean isWrong(int peer, long at) {
    return absences.get(peer).stream()
        .noneMatch(absence -> absence.from() <= at && newestSentAt[peer] < absence.until());
  }
}
