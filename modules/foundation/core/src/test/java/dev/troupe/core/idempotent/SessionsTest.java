package dev.troupe.core.idempotent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionsTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final SessionSettings HOUR = new SessionSettings(Duration.ofHours(1), 10);

  private final Sessions<String> sessions = new Sessions<>(HOUR);

  @Test
  void duplicateGetsTheCachedReply() {
    sessions.answered(new RequestKey("alice", 1), "first", START);
    assertThat(sessions.find(new RequestKey("alice", 1)))
        .isEqualTo(new Sessions.Answered<>("first"));
  }

  @Test
  void requestsThatOvertakeEachOtherAreBothExecuted() {
    sessions.answered(new RequestKey("alice", 2), "two", START);
    assertThat(sessions.find(new RequestKey("alice", 1))).isEqualTo(new Sessions.Unseen<>());
  }

  @Test
  void duplicateAfterTheWindowIsRejected() {
    sessions.answered(new RequestKey("alice", 1), "first", START);
    sessions.answered(
        new RequestKey("bob", 1), "later", START.plus(Duration.ofHours(1)).plusNanos(1));
    assertThat(sessions.find(new RequestKey("alice", 1))).isEqualTo(new Sessions.Expired<>());
    assertThat(sessions.find(new RequestKey("alice", 2))).isEqualTo(new Sessions.Unseen<>());
  }

  @Test
  void replyDoesNotExpireWithinTheWindow() {
    sessions.answered(new RequestKey("alice", 1), "first", START);
    sessions.answered(new RequestKey("bob", 1), "later", START.plus(Duration.ofHours(1)));
    assertThat(sessions.find(new RequestKey("alice", 1)))
        .isEqualTo(new Sessions.Answered<>("first"));
  }

  @Test
  void backwardClockJumpExpiresNothingEarly() {
    sessions.answered(new RequestKey("alice", 1), "first", START);
    sessions.answered(new RequestKey("alice", 2), "second", START.minus(Duration.ofHours(5)));
    sessions.answered(new RequestKey("alice", 3), "third", START.plus(Duration.ofMinutes(59)));
    assertThat(sessions.find(new RequestKey("alice", 2)))
        .isEqualTo(new Sessions.Answered<>("second"));
  }

  @Test
  void aNewClientBeyondTheLimitIsRefusedAndKnownOnesAreNot() {
    for (int i = 0; i < 10; i++) {
      sessions.answered(new RequestKey("client-" + i, 1), "ok", START);
    }
    assertThat(sessions.find(new RequestKey("one-more", 1))).isEqualTo(new Sessions.Full<>());
    assertThat(sessions.find(new RequestKey("client-3", 2))).isEqualTo(new Sessions.Unseen<>());
  }

  /** Without eviction, clients that use a new name per request would exhaust the limit. */
  @Test
  void leastRecentlyActiveClientIsEvictedOnceItsRepliesExpire() {
    for (int i = 0; i < 10; i++) {
      sessions.answered(new RequestKey("client-" + i, 1), "ok", START.plusSeconds(i));
    }
    sessions.answered(new RequestKey("client-0", 2), "ok", START.plusSeconds(10));
    Instant over = START.plusSeconds(1).plus(HOUR.window()); // of client-1
    var newcomer = new RequestKey("one-more", 1);
    assertThat(sessions.find(newcomer, over)).isEqualTo(new Sessions.Full<>());
    assertThat(sessions.find(newcomer, over.plusNanos(1))).isEqualTo(new Sessions.Unseen<>());

    sessions.answered(newcomer, "ok", over.plusNanos(1));
    assertThat(sessions.find(new RequestKey("client-1", 1), over.plusSeconds(9)))
        .as("executed again")
        .isEqualTo(new Sessions.Unseen<>());
    assertThat(sessions.find(new RequestKey("client-0", 1))).isEqualTo(new Sessions.Expired<>());
    assertThat(sessions.find(new RequestKey("client-0", 2)))
        .isEqualTo(new Sessions.Answered<>("ok"));
    assertThat(sessions.find(new RequestKey("client-2", 1)))
        .isEqualTo(new Sessions.Answered<>("ok"));
  }

  /** A member that started from a snapshot expires the same replies as one that replayed all. */
  @Test
  void restoredCopyEvictsTheSameClients() {
    for (int seed = 0; seed < 100; seed++) {
      var random = new SplittableRandom(seed);
      var live = new Sessions<String>(HOUR);
      var late = new Sessions<String>(HOUR);
      Instant now = START;
      for (int i = 0; i < 300; i++) {
        now = now.plusSeconds(random.nextInt(900) - 60L); // clocks of several leaders
        var key = new RequestKey("client-" + random.nextInt(30), 1 + random.nextInt(5));
        assertThat(late.find(key, now)).isEqualTo(live.find(key, now));
        if (live.find(key, now) instanceof Sessions.Unseen) {
          live.answered(key, "answer " + i, now);
          late.answered(key, "answer " + i, now);
        }
        if (random.nextInt(20) == 0) {
          late = Sessions.restore(HOUR, live.entries(), live.floors());
        }
        assertThat(late.entries()).isEqualTo(live.entries());
        assertThat(late.floors()).isEqualTo(live.floors());
      }
    }
  }

  @Test
  void evictingOneClientKeepsTheOthersReplies() {
    for (int i = 0; i < 10; i++) {
      sessions.answered(new RequestKey("client-" + i, 1), "ok", START);
    }
    sessions.forgetOldestClient();
    assertThat(sessions.find(new RequestKey("client-0", 1))).isEqualTo(new Sessions.Unseen<>());
    assertThat(sessions.find(new RequestKey("client-1", 1)))
        .isEqualTo(new Sessions.Answered<>("ok"));
    assertThat(sessions.size()).isEqualTo(9);
    sessions.answered(new RequestKey("client-0", 1), "again", START.plus(Duration.ofHours(2)));
    assertThat(sessions.size()).isEqualTo(1);
  }

  /** Compares with a plain map of all requests ever executed. */
  @Test
  void nothingIsEverExecutedTwiceAndARestoredCopyAnswersAlike() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new SplittableRandom(seed);
      var live = new Sessions<String>(HOUR);
      Map<RequestKey, String> executed = new HashMap<>();
      Instant now = START;
      for (int i = 0; i < 300; i++) {
        now = now.plusSeconds(random.nextInt(600));
        var key = new RequestKey("client-" + random.nextInt(3), 1 + random.nextInt(60));
        switch (live.find(key)) {
          case Sessions.Unseen<String>() -> {
            assertThat(executed).doesNotContainKey(key);
            executed.put(key, "answer " + i);
            live.answered(key, "answer " + i, now);
          }
          case Sessions.Answered<String>(var first) ->
              assertThat(first).isEqualTo(executed.get(key));
          case Sessions.Expired<String>() -> {}
          case Sessions.Full<String>() -> throw new AssertionError("three clients fit");
        }
        var restored = Sessions.restore(HOUR, live.entries(), live.floors());
        assertThat(restored.find(key)).isEqualTo(live.find(key));
      }
      assertThat(live.size()).isLessThan(60);
    }
  }

  @Test
  void aWindowShorterThanTheLongestRetryIsRefusedByKey() {
    var config =
        ConfigFactory.parseString("s { window = 1m, max-retry-duration = 5m, max-clients = 10 }");
    assertThatThrownBy(() -> SessionSettings.from(config, "s"))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("s.window")
        .hasMessageContaining("s.max-retry-duration");
  }

  @Test
  void aSequenceBelowOneIsRefused() {
    assertThatIllegalArgumentException().isThrownBy(() -> new RequestKey("alice", 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new RequestKey(" ", 1));
  }

  /** Ten clients fit, and a new one comes every 15 minutes: five are active within a window. */
  @ParameterizedTest
  @ValueSource(longs = {-365 * 24, -5, -1, 1, 5, 365 * 24})
  void clockThatWasWrongOnceRejectsNobodyLater(long hours) {
    var live = new Sessions<String>(HOUR);
    live.answered(RequestKey.of("before"), "ok", START);
    live.answered(RequestKey.of("wrong"), "ok", START.plus(Duration.ofHours(hours)));
    for (int i = 1; i <= 100; i++) {
      Instant now = START.plus(Duration.ofMinutes(15L * i));
      var key = RequestKey.of("order-" + i);
      assertThat(live.find(key, now)).as("request %d", i).isEqualTo(new Sessions.Unseen<>());
      live.answered(key, "ok", now);
      live = Sessions.restore(HOUR, live.entries(), live.floors());
    }
    assertThat(live.entries())
        .extracting(it -> it.key().client())
        .containsExactly("order-96", "order-97", "order-98", "order-99", "order-100");
  }

  @Test
  void tableFilledWhileTheClockWasAheadAdmitsClientsAfterOneWindow() {
    for (int i = 0; i < 10; i++) {
      sessions.answered(RequestKey.of("ahead-" + i), "ok", START.plus(Duration.ofDays(365)));
    }
    assertThat(sessions.find(RequestKey.of("a"), START)).isEqualTo(new Sessions.Unseen<>());
    sessions.answered(RequestKey.of("a"), "ok", START);
    Instant windowEnd = START.plus(HOUR.window());
    assertThat(sessions.find(RequestKey.of("b"), windowEnd)).isEqualTo(new Sessions.Full<>());
    assertThat(sessions.find(RequestKey.of("b"), windowEnd.plusNanos(1)))
        .isEqualTo(new Sessions.Unseen<>());
  }

  @Test
  void tableFilledWhileTheClockWasBehindAdmitsClientsAfterOneWindow() {
    sessions.answered(new RequestKey("client-0", 1), "ok", START);
    for (int i = 0; i < 10; i++) {
      sessions.answered(new RequestKey("client-" + i, 2), "ok", START.minus(Duration.ofDays(365)));
    }
    assertThat(sessions.find(RequestKey.of("a"), START)).isEqualTo(new Sessions.Unseen<>());
    sessions.answered(RequestKey.of("a"), "ok", START);
    Instant windowEnd = START.plus(HOUR.window());
    assertThat(sessions.find(RequestKey.of("b"), windowEnd)).isEqualTo(new Sessions.Full<>());
    assertThat(sessions.find(RequestKey.of("b"), windowEnd.plusNanos(1)))
        .isEqualTo(new Sessions.Unseen<>());
  }

  @Test
  void replyCachedWhileTheClockWasBehindKeepsItsWholeWindow() {
    sessions.answered(RequestKey.of("first"), "ok", START);
    sessions.answered(RequestKey.of("behind"), "kept", START.minus(Duration.ofDays(365)));
    sessions.answered(RequestKey.of("corrected"), "ok", START.plus(Duration.ofMinutes(50)));
    sessions.answered(RequestKey.of("later"), "ok", START.plus(Duration.ofMinutes(100)));
    assertThat(sessions.find(RequestKey.of("behind"))).isEqualTo(new Sessions.Answered<>("kept"));
  }

  @Tag("slow")
  @Test
  void restoredCopyAgreesWithTheOriginalWhateverTheClockDoes() {
    long[] errorsInMinutes = {0, 0, 0, 0, 50, -50, 70, -70, 200, -200, 525_600, -525_600};
    for (int seed = 0; seed < 100; seed++) {
      var random = new SplittableRandom(seed);
      var live = new Sessions<String>(HOUR);
      long minute = 0;
      long error = 0;
      for (int i = 0; i < 200; i++) {
        minute += random.nextInt(10);
        if (random.nextInt(5) == 0) {
          error = errorsInMinutes[random.nextInt(errorsInMinutes.length)];
        }
        if (live.size() > 0 && random.nextInt(20) == 0) {
          live.forgetOldestClient();
        }
        Instant now = START.plus(Duration.ofMinutes(minute + error));
        var restored = Sessions.restore(HOUR, live.entries(), live.floors());
        var key = new RequestKey("client-" + random.nextInt(30), 1 + i);
        assertThat(restored.find(key, now)).as("seed %d", seed).isEqualTo(live.find(key, now));
        if (live.find(key, now) instanceof Sessions.Unseen) {
          live.answered(key, "reply " + i, now);
          restored.answered(key, "reply " + i, now);
        }
        assertThat(restored.entries()).as("seed %d", seed).isEqualTo(live.entries());
        assertThat(restored.floors()).as("seed %d", seed).isEqualTo(live.floors());
      }
    }
  }
}
