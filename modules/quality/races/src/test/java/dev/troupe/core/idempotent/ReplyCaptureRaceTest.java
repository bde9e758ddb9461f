package dev.troupe.core.idempotent;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.pekko.ReplyCapture;
import dev.troupe.races.FakeRef;
import dev.troupe.races.FakeSystem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ReplyCaptureRaceTest {

  @Test
  void replyDuringTheReleaseArrivesOnceAndInOrder() {
    explore(
        () -> {
          var client = new FakeRef<String>();
          var capture = new ReplyCapture<>(client, FakeSystem.create(), Duration.ofMinutes(1));
          capture.tell("first");
          return inParallel(capture::release, () -> capture.tell("second"))
              .then(() -> expect("replies", client.received(), List.of("first", "second")));
        });
  }
}
