package dev.troupe.clusterjournal.watch;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.clusterjournal.protocol.Journal;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WatchTableRaceTest {

  @Test
  void liveQueryIsWokenOnce() {
    explore(
        () -> {
          var table = new WatchTable();
          var wakeups = new AtomicInteger();
          long watch = table.add(new Journal.ReadEvents("cart", 1, 9), 0, wakeups::incrementAndGet);
          return inParallel(
                  () -> table.fire(watch),
                  () -> table.written(Journal.Kind.EVENTS, 1, "cart", 1, List.of()))
              .then(() -> expect("wakeups", wakeups.get(), 1));
        });
  }
}
