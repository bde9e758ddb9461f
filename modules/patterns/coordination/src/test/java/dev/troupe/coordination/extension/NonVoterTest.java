package dev.troupe.coordination.extension;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NonVoterTest {

  @Test
  void waiterLearnsOfItsTurnAlthoughTheVoterThatHeldItsQueryCrashed() {
    var world = Nodes.of(1, 4).config("troupe.coordination.lease-ttl = 10s");
    try (var sim = world.deathNoticedAfter(ofMinutes(5)).start()) {
      for (String voter : new String[] {"n1", "n2", "n3"}) {
        var work = new CompletableFuture<String>();
        sim.runFor(ofSeconds(2));
        Nodes.call(sim, "n4", it -> it.withLock("lock", ofMinutes(5), lock -> work));
        sim.runFor(ofSeconds(1));
        var next =
            Nodes.call(
                sim,
                "n4",
                it -> it.withLock("lock", ofMinutes(5), lock -> work.thenApply(done -> "next")));
        sim.runFor(ofSeconds(1)).node(voter).crash();
        sim.node("n4").call("finish", system -> work.complete("first"));
        sim.eventually(ofSeconds(8), "the waiter has had the lock", next::isDone);
        assertThat(next).isCompletedWithValue("next");
        sim.node(voter).restart();
      }
    }
  }
}
