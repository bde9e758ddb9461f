package dev.troupe.resilience.retry;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.Races.Action;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RetryBudgetRaceTest {

  @Test
  void lastRetryIsWithdrawnOnce() {
    explore(
        () -> {
          var budget = new RetryBudget(0.1, 1);
          var retries = new AtomicInteger();
          Action retry =
              () -> {
                budget.called();
                retries.addAndGet(budget.withdraw() ? 1 : 0);
              };
          return inParallel(retry, retry).then(() -> expect("retries", retries.get(), 1));
        });
  }
}
