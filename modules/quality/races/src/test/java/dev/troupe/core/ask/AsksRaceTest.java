package dev.troupe.core.ask;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.FakeRef;
import dev.troupe.races.FakeSystem;
import dev.troupe.races.Races.Action;
import java.time.Duration;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AsksRaceTest {

  @Test
  void concurrentRequestsGetDifferentReplyAddresses() {
    explore(
        () -> {
          var system = FakeSystem.create();
          var asks = Asks.get(system);
          var target = new FakeRef<String>();
          Action ask = () -> asks.ask(target, replyTo -> "ping", Duration.ofSeconds(1));
          return inParallel(ask, ask)
              .then(() -> expect("distinct names", new TreeSet<>(system.actors()).size(), 2));
        });
  }
}
