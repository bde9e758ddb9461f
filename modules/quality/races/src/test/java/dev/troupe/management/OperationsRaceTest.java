package dev.troupe.management;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.Races.Action;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OperationsRaceTest {

  @Test
  void duplicateRequestsStartOneOperation() {
    explore(
        () -> {
          var operations = new Operations();
          var runs = new AtomicInteger();
          Action start =
              () ->
                  operations.start(
                      "id",
                      new Request.Compact(),
                      () -> CompletableFuture.completedFuture(runs.incrementAndGet()));
          return inParallel(start, start).then(() -> expect("runs", runs.get(), 1));
        });
  }
}
