package dev.troupe.transactions.typedsaga;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Decides which requests to one server are lost, and not just slow, as TCP does (RFC 8985). One is
 * lost if another that was sent clearly later has its reply. While no reply comes at all, a probe
 * is sent to get that evidence. Times are monotonic nanoseconds.
 *
 * <p>A request that its server holds looks lost too. So those are polled, a few at a time.
 */
final class Unanswered<R> {
  private static final long INTERVAL = Resender.INTERVAL.toNanos();
  private static final int POLLS_AT_A_TIME = 20;

  private final boolean areHeld;

  /** When each request was last sent, oldest first. */
  private final SequencedMap<R, Long> sentOnce = new LinkedHashMap<>();

  private final SequencedMap<R, Long> resent = new LinkedHashMap<>();

  /** When the newest request that has its reply was sent. */
  private long answeredUpTo = Long.MIN_VALUE;

  /** The time of the last reply or probe. */
  private long quietSince = Long.MIN_VALUE;

  /** Each resend that has helped since the last poll allows two more. */
  private int recovered;

  /** The mean time of the replies since the server was last idle. */
  private long replyTime;

  Unanswered(boolean areHeld) {
    this.areHeld = areHeld;
  }

  boolean isEmpty() {
    return sentOnce.isEmpty() && resent.isEmpty();
  }

  void add(R request, long now) {
    replyTime = isEmpty() ? 0 : replyTime;
    sentOnce.put(request, now);
  }

  void remove(R request, boolean isAnswered, long now) {
    boolean wasResent = resent.containsKey(request);
    Long sentAt = (wasResent ? resent : sentOnce).remove(request);
    if (sentAt != null && isAnswered) {
      answeredUpTo = Math.max(answeredUpTo, sentAt);
      quietSince = now;
      replyTime += (now - sentAt - replyTime) / 4;
      recovered += wasResent && now - sentAt < INTERVAL / 2 ? 1 : 0;
    }
  }

  /** Returns the requests to send again now. */
  List<R> takeDue(long now) {
    boolean isSilent = now >= quietSince + patience();
    List<R> due;
    if (areHeld) {
      due = oldest(isSilent ? now : answeredUpTo, POLLS_AT_A_TIME + 2 * recovered);
    } else {
      due = oldest(answeredUpTo, Integer.MAX_VALUE);
      if (due.isEmpty() && isSilent) {
        due = oldest(now, 1).stream().limit(1).toList();
      }
      quietSince = due.isEmpty() ? quietSince : now;
    }

    recovered = 0;
    for (R request : due) {
      sentOnce.remove(request);
      resent.putLast(request, now);
    }
    return due;
  }

  private long patience() {
    return Math.clamp(3 * replyTime, INTERVAL, 4 * INTERVAL);
  }

  /** The limit applies to each kind, so that long waits do not delay a request's first resend. */
  private List<R> oldest(long evidence, int limit) {
    return Stream.of(sentOnce, resent)
        .flatMap(
            all ->
                all.entrySet().stream()
                    .takeWhile(it -> it.getValue() + patience() <= evidence)
                    .limit(limit))
        .map(Map.Entry::getKey)
        .toList();
  }
}
