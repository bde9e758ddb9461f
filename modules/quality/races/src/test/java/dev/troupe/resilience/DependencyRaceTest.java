package dev.troupe.resilience;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import com.typesafe.config.ConfigFactory;
import dev.troupe.races.FakeNode;
import dev.troupe.races.FakeSystem;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DependencyRaceTest {

  private static final ResilienceSettings SETTINGS =
      ResilienceSettings.from(ConfigFactory.load(), "bank");
  private static final Deadline DEADLINE = Deadline.in(() -> 0, Duration.ofSeconds(10));

  @Test
  void concurrentLookupsShareOneDependency() {
    explore(
        () -> {
          var system = FakeSystem.create();
          var found = new Dependency[2];
          return inParallel(() -> found[0] = bank(system), () -> found[1] = bank(system))
              .then(() -> expect("same instance", found[0] == found[1], true));
        });
  }

  @Test
  void callDuringTerminationCompletes() {
    explore(
        () -> {
          var system = FakeSystem.create();
          var bank = bank(system);
          var call = new AtomicReference<CompletionStage<String>>();
          return inParallel(
                  () -> call.set(bank.call(DEADLINE, left -> new CompletableFuture<>())),
                  system::terminate)
              .then(() -> expect("completed", call.get().toCompletableFuture().isDone(), true));
        });
  }

  private static Dependency bank(FakeSystem system) {
    return Dependency.of(system, FakeNode.SILENT, "bank", SETTINGS);
  }
}
