package dev.troupe.starter.jobs;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.starter.jobs.KeyedCalls.Pay;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Start, perform, enqueue and submit agree on what a retry is. */
@Tag("slow")
class ReusedKeyTest {
  private static final Optional<String> GIFT = Optional.of("gift");

  private static List<String> replies(Mailer app, KeyedCalls calls, Pay pay) {
    return app.each(
        0,
        4,
        (system, it) ->
            calls
                .each()
                .get(it)
                .apply("key", pay)
                .thenApply(any -> "accepted")
                .exceptionally(
                    e ->
                        Callbacks.cause(e) instanceof RejectedException
                            ? "rejected"
                            : e.toString()));
  }

  @Test
  void anotherAmountIsRejectedWhetherOrNotANoteIsFilled() {
    try (var app = new Mailer(1, 1, "")) {
      var calls = KeyedCalls.start(app);
      assertThat(replies(app, calls, new Pay(100))).containsOnly("accepted");
      app.sim.runFor(ofSeconds(5));

      assertThat(replies(app, calls, new Pay(999))).containsOnly("rejected");
      assertThat(replies(app, calls, new Pay(999, GIFT))).containsOnly("rejected");
      assertThat(replies(app, calls, new Pay(0, GIFT))).containsOnly("rejected");
      assertThat(replies(app, calls, new Pay(100, GIFT))).containsOnly("accepted");
      assertThat(app.<List<Long>>await(any -> calls.paid())).containsOnly(100L);
    }
  }

  @Test
  void keysOfFeatureLevel4StillTellARetryFromAnotherAmount() {
    try (var app = new Mailer(1, 1, "troupe.replicated-log.max-feature-level = 4")) {
      assertThat(replies(app, KeyedCalls.start(app), new Pay(100))).containsOnly("accepted");
      app.restartAfter(ofSeconds(1), "troupe.replicated-log.max-feature-level = 5");
      var calls = KeyedCalls.start(app);

      assertThat(replies(app, calls, new Pay(100, GIFT))).containsOnly("accepted");
      assertThat(replies(app, calls, new Pay(999))).containsOnly("rejected");
    }
  }
}
