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
  /** When the server replies. */
  enum Reply {
    PROMPT(0),
    HELD(20),
    /** A resend is answered promptly, so those replies set the pace of the polls. */
    HELD_UNTIL_RESENT(1);

    private final int pollsAtATime;

    Reply(int pollsAtATime) {
      this.pollsAtATime = pollsAtATime;
    }
  }

  private static final long INTERVAL = Resender.INTERVAL.toNanos();

  private final Reply reply;

  /** When each request was last sent, oldest first. */
  private final SequencedMap<R, Long> sentOnce = new LinkedHashMap<>();

  private final SequencedMap<R, Long> resent = new LinkedHashMap<>();

  /** When the newest request that has its reply was sent. */
  private long answeredUpTo = Long.MIN_VALUE;

  /** The time of the last reply or probe. */
  private long quietSince = Long.MIN_VALUE;

  /** Earned by the resends that were answered since the last poll. */
  private int extraPolls;

  /** The mean time of the replies since the server was last idle. */
  private long replyTime;

  Unanswered(Reply reply) {
    this.reply = reply;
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
      if (wasResent && now - sentAt < INTERVAL / 2) {
        extraPolls += 2;
      } else if (wasResent && reply == Reply.HELD_UNTIL_RESENT) {
        extraPolls++;
      }
    }
  }

  /** Returns the requests to send again now. */
  List<R> takeDue(long now) {
    boolean isSilent = now >= quietSince + patience();
    List<R> due;
    if (reply != Reply.PROMPT) {
      due = oldest(isSilent ? now : answeredUpTo, reply.pollsAtATime + extraPolls);
    } else {
      due = oldest(answeredUpTo, Integer.MAX_VALUE);
      if (due.isEmpty() && isSilent) {
        due = oldest(now, 1).stream().limit(1).toList();
      }
      quietSince = due.isEmpty() ? quietSince : now;
    }

    extraPolls = 0;
    for (R request : due) {
      sentOnce.remove(request);
      resent.putLast(request, now);
    }
    return due;
  }

  /** Returns a time before which no request is due, not even one that is added later. */
  long earliestDue(long now) {
    return INTERVAL
        + Stream.of(sentOnce, resent)
            .flatMap(all -> all.values().stream().limit(1))
            .reduce(now, Math::min);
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
