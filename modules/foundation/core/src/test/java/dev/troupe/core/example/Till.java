package dev.troupe.core.example;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.SessionSettings;
import dev.troupe.core.idempotent.Sessions;
import dev.troupe.core.idempotent.Sessions.Answered;
import dev.troupe.core.idempotent.Sessions.Expired;
import dev.troupe.core.idempotent.Sessions.Full;
import dev.troupe.core.idempotent.Sessions.Unseen;
import java.time.Duration;
import java.time.Instant;

/** Charges each request once, however often it is retried. */
final class Till {

  long total;
  private final Sessions<String> sessions =
      new Sessions<>(new SessionSettings(Duration.ofHours(1), 1_000));

  String charge(RequestKey key, long cents, Instant now) {
    return switch (sessions.find(key, now)) {
      case Unseen<String> unseen -> {
        // Persist the charge, its key, the response and the time in one event, then apply it:
        total += cents;
        String answer = "charged %d, %d in all".formatted(cents, total);
        sessions.answered(key, answer, now);
        yield answer;
      }
      case Answered<String>(String first) -> first;
      case Expired<String> expired -> "too late to tell whether it was charged: not charged now";
      case Full<String> full -> "too many clients: not charged";
    };
  }
}
