package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.runtime.JournalRuntime;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ids may be user input. One that is too long for a key must not reach the log. */
@Tag("slow")
class LongIdTest {

  @Test
  void overlongIdFailsOnlyItsActor() {
    var kit = ActorTestKit.create(TckConfig.in("long-id"));
    try {
      var groups = JournalRuntime.in(kit.system());
      var done = kit.<Done>createTestProbe();
      var claim = groups.claims().beforeEvents("x".repeat(70_000), Adapter.toClassic(done.ref()));
      assertThat(claim)
          .failsWithin(Duration.ofSeconds(30))
          .withThrowableThat()
          .withMessageContaining("70000 characters: use at most");
      kit.spawn(new Notes("short")).tell(new Notes.Add(List.of("a"), done.ref()));
      done.receiveMessage(Duration.ofSeconds(30));
    } finally {
      kit.shutdownTestKit();
    }
  }
}
