package dev.troupe.time.hybrid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HybridTimeTest {

  private static final Instant NOON = Instant.parse("2026-12-21T12:00:00Z");

  /** Checks the paper's invariants on nodes that exchange messages while their clocks jump. */
  @Test
  void causesAreEarlierAndNoTimestampIsAheadOfAllClocks() {
    for (long seed = 0; seed < 300; seed++) {
      var random = new SplittableRandom(seed);
      var clocks = new Instant[4];
      var times = new HybridTime[4];
      Arrays.fill(times, HybridTime.ZERO);
      for (int i = 0; i < clocks.length; i++) {
        clocks[i] = NOON.plusMillis(random.nextInt(-5_000, 5_000));
      }
      Instant latest = NOON.minusSeconds(10);
      for (int step = 0; step < 500; step++) {
        int node = random.nextInt(clocks.length);
        clocks[node] =
            clocks[node].plusMillis(
                random.nextInt(50) == 0 ? random.nextInt(-3_000, 3_000) : random.nextInt(3));
        latest = clocks[node].isAfter(latest) ? clocks[node] : latest;
        HybridTime before = times[node];
        HybridTime heard = random.nextBoolean() ? times[random.nextInt(4)] : HybridTime.ZERO;
        times[node] = before.next(heard, clocks[node]);
        assertThat(times[node]).isGreaterThan(before).isGreaterThan(heard);
        assertThat(times[node].millis())
            .isGreaterThanOrEqualTo(clocks[node].toEpochMilli())
            .isLessThanOrEqualTo(latest.toEpochMilli());
      }
    }
  }

  @Test
  void counterOverflowAdvancesToTheNextMillisecond() {
    var last = new HybridTime(HybridTime.first(NOON).packed() + 65_535);
    assertThat(last.logical()).isEqualTo(65_535);
    var next = last.next(NOON);
    assertThat(next).isGreaterThan(last);
    assertThat(next.millis()).isEqualTo(last.millis() + 1);
    assertThat(next.logical()).isZero();
  }

  @Test
  void counterRestartsWhenTheWallClockAdvances() {
    var time = HybridTime.first(NOON).next(NOON).next(NOON);
    assertThat(time.logical()).isEqualTo(2);
    assertThat(time.next(NOON.plusMillis(1)).logical()).isZero();
    assertThat(time).hasToString("2026-12-21T12:00:00Z+2");
  }

  @Test
  void allEventsOfAnHourAreARange() {
    var events = new TreeMap<HybridTime, String>();
    var time = HybridTime.ZERO;
    for (int minute = 0; minute < 180; minute++) {
      time = time.next(NOON.plus(Duration.ofMinutes(minute)));
      events.put(time, "event " + minute);
    }
    var hour =
        events.subMap(
            HybridTime.first(NOON.plus(Duration.ofHours(1))),
            HybridTime.first(NOON.plus(Duration.ofHours(2))));
    assertThat(hour).hasSize(60);
    assertThat(hour.firstEntry().getValue()).isEqualTo("event 60");
  }

  @Test
  void outOfRangeTimesAreRejectedOrClamped() {
    assertThatThrownBy(() -> new HybridTime(-1)).hasMessageContaining("0 or more, not -1");
    assertThat(HybridTime.first(Instant.parse("1969-01-01T00:00:00Z"))).isEqualTo(HybridTime.ZERO);
  }
}
