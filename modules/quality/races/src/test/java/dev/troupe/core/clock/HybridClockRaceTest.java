package dev.troupe.core.clock;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.FakeNode;
import dev.troupe.time.hybrid.HybridTime;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HybridClockRaceTest {

  private static final Duration MAX_OFFSET = Duration.ofMillis(500);

  @Test
  void concurrentTimestampsDiffer() {
    explore(
        () -> {
          var clock = new HybridClock(FakeNode.SILENT, MAX_OFFSET);
          var times = new HybridTime[2];
          return inParallel(() -> times[0] = clock.now(), () -> times[1] = clock.now())
              .then(() -> expect("equal timestamps", times[0].equals(times[1]), false));
        });
  }

  @Test
  void receivedTimestampIsNotOverwritten() {
    explore(
        () -> {
          var clock = new HybridClock(FakeNode.SILENT, MAX_OFFSET);
          var stamp = stamp(100, 0);
          return inParallel(clock::now, () -> clock.hear(stamp))
              .then(
                  () -> expect("later than the message", clock.now().isAfter(stamp.time()), true));
        });
  }

  @Test
  void timestampRejectedDuringACheckIsReported() {
    explore(
        () -> {
          var last = new AtomicReference<String>();
          var clock =
              new HybridClock(new FakeNode((event, details) -> last.set(event)), MAX_OFFSET);
          var stamp = stamp(900, 0);
          return inParallel(clock::check, () -> clock.hear(stamp))
              .then(
                  () -> {
                    clock.check();
                    expect("event", last.get(), "clock-refused");
                  });
        });
  }

  @Test
  void skewMeasuredDuringACheckIsKept() {
    explore(
        () -> {
          var clock = new HybridClock(FakeNode.SILENT, MAX_OFFSET);
          var stamp = stamp(100, 100);
          return inParallel(
                  clock::check,
                  () -> {
                    clock.hear(stamp);
                    expect("skew", clock.skew().toMillis(), 100L);
                  })
              .then(() -> expect("skew", clock.skew().toMillis(), 100L));
        });
  }

  private static ClockStamp stamp(long hybridAhead, long wallAhead) {
    var time = HybridTime.first(FakeNode.NOW.plusMillis(hybridAhead));
    return new ClockStamp(time, 2, FakeNode.NOW.toEpochMilli() + wallAhead, 0, 0);
  }
}
