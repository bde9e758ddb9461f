package dev.troupe.core.monitoring;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.Races.Action;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MonitoringRaceTest {

  private static final Details NONE = new Details();

  @Test
  void counterLosesNoIncrement() {
    explore(
        () -> {
          var meters = new Meters((event, details) -> {}, List.of("troupe.events"));
          Action count = () -> meters.update("event", NONE);
          count.run();
          var counter = meters.all().getFirst();
          return inParallel(count, count).then(() -> expect("counter", counter.value(), 3.0));
        });
  }

  @Test
  void newSubscriberReceivesANewSeriesOnce() {
    explore(
        () -> {
          var meters = new Meters((event, details) -> {}, List.of("troupe.events"));
          var received = new AtomicInteger();
          return inParallel(
                  () -> meters.update("event", NONE),
                  () -> meters.subscribe(series -> received.incrementAndGet()))
              .then(() -> expect("series", received.get(), Meters.ALERTING_EVENTS.size() + 1));
        });
  }

  @Test
  void logKeepsItsRateLimit() {
    explore(
        () -> {
          var lines = new AtomicInteger();
          var log = new EventLog(() -> 0, (level, event, line, failure) -> lines.incrementAndGet());
          Action write = () -> log.write("voter-readmitted", NONE);
          for (int i = 1; i < EventLog.MAX_PER_SUBJECT; i++) {
            write.run();
          }
          return inParallel(write, write)
              .then(() -> expect("lines", lines.get(), EventLog.MAX_PER_SUBJECT));
        });
  }
}
