package dev.troupe.consensus.extension;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.FakeSystem;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TasksRaceTest {

  @Test
  void taskStartedDuringShutdownIsDrained() {
    explore(
        () -> {
          var tasks = new Tasks(FakeSystem.create(), "jobs");
          var drains = new AtomicInteger();
          return inParallel(
                  () ->
                      tasks.start(
                          Behaviors.empty(),
                          () -> CompletableFuture.completedFuture(drains.incrementAndGet())),
                  tasks::stopAll)
              .then(() -> expect("drains", drains.get(), 1));
        });
  }
}
