package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RetryPolicy;
import java.io.IOException;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class PreviousRoundTest extends OneNodeOfSagas {
  @Test
  void stepContinuesFromItsOwnCursorAcrossARestart() {
    var page =
        flow.step(
                "page",
                Integer.class,
                it -> {
                  int cursor = it.previous("page", Integer.class).orElse(0);
                  calls.add("page " + cursor);
                  return cursor + 1;
                })
            .leavingNothing();
    flow.sleep("rest", ofMinutes(1));
    flow.repeatFrom(page, it -> it.get(page) < 3);
    start(1);
    SagaFlowTest.restartAfter(sim.runFor(ofSeconds(90)), ofSeconds(1));

    assertThat(after(ofMinutes(3), 0).status()).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("page 0", "page 1", "page 2");
  }

  @Test
  void findReturnsThePreviousResultToAStepButNeverToItsCompensation() {
    var self = new ArrayList<FlowStep<Integer, Long>>();
    self.add(
        flow.step(
                "charge",
                Long.class,
                it -> {
                  calls.add("after " + it.find(self.getFirst()).orElse(0L));
                  if (it.round() == 2) {
                    throw new IOException("read timed out");
                  }
                  return it.round();
                })
            .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofSeconds(1))
            .compensatedBy((it, result) -> calls.add("refund " + it.find(self.getFirst()))));
    flow.sleep("rest", ofMinutes(1));
    flow.repeatFrom(self.getFirst(), it -> true);
    start(1);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("after 0", "after 1", "refund Optional.empty");
  }

  @Test
  void sumOutlastsTheRoundsThatSkipItsStep() {
    var sum =
        flow.step("sum", Integer.class, it -> 10 + it.previous("sum", Integer.class).orElse(0))
            .onlyIf(it -> it.round() % 3 == 1)
            .leavingNothing();
    flow.sleep("rest", ofSeconds(1));
    flow.repeatFrom(sum, it -> it.round() < 4);
    start(1);

    assertThat(sagas.result(after(ofMinutes(1), 0), sum)).contains(20);
  }

  @Test
  void findReturnsNoResultOfALaterStep() {
    var extra = new ArrayList<FlowStep<Integer, Integer>>();
    var bill =
        flow.step("bill", it -> calls.add("" + it.find(extra.getFirst()).orElse(0)))
            .leavingNothing();
    extra.add(flow.step("extra", Integer.class, it -> 7).leavingNothing());
    flow.sleep("rest", ofSeconds(1));
    flow.repeatFrom(bill, it -> it.round() < 2);
    start(1);
    sim.runFor(ofSeconds(5));

    assertThat(calls).containsExactly("0", "0");
  }
}
