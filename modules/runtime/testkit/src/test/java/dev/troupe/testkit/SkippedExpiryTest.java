package dev.troupe.testkit;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Keys last 18 days. A test that says "never twice" must not pass if production would repeat. */
@ExtendWith(TroupeExtension.class)
@Tag("slow")
class SkippedExpiryTest {
  private final AtomicInteger effects = new AtomicInteger();

  record Count(int value) {}

  record Increment() implements RecordMachine.Command<Count, Integer> {
    @Override
    public RecordMachine.Result<Count, Integer> applyTo(Count state) {
      return new RecordMachine.Result<>(new Count(state.value() + 1), state.value() + 1);
    }
  }

  /** Calls on the days 0, 17, 21, 22 and 52. The call returns the number of its effects. */
  private static void assertRepeatsOnlyAfterTheTtl(TroupeTestKit troupe, IntSupplier call) {
    var counts = new ArrayList<Integer>();
    for (int days : List.of(17, 4, 1, 30, 0)) {
      counts.add(call.getAsInt());
      troupe.skip(ofDays(days));
    }
    assertThat(counts).containsExactly(1, 1, 2, 2, 3);
  }

  @Test
  void keyOfAJobExpires(TroupeTestKit troupe) {
    var mails = CoordinationService.get(troupe.system()).jobQueue("mails", String.class);
    mails.handle(it -> effects.incrementAndGet());

    assertRepeatsOnlyAfterTheTtl(
        troupe,
        () -> {
          troupe.await(mails.enqueue("reminder", "ada"));
          troupe.skip(Duration.ZERO);
          return effects.get();
        });
  }

  @Test
  void keyOfASagaExpires(TroupeTestKit troupe) {
    var flow = new SagaFlow<>("mail", 1, String.class);
    flow.step("send", it -> effects.incrementAndGet()).asPivot();
    var mails = Transactions.get(troupe.system()).sagas(flow);

    assertRepeatsOnlyAfterTheTtl(
        troupe,
        () -> {
          troupe.await(mails.run("reminder", "ada", Duration.ofSeconds(15)));
          return effects.get();
        });
  }

  @Test
  void keyOfAParticipantExpires(TroupeTestKit troupe) {
    var stock =
        Transactions.get(troupe.system())
            .participant("stock", String.class, Integer.class)
            .statePer(item -> item, 0)
            .action("add", (count, item) -> count + 1)
            .start();

    assertRepeatsOnlyAfterTheTtl(
        troupe,
        () -> {
          troupe.await(stock.perform("delivery", "add", "book"));
          return troupe.await(stock.state("book"));
        });
  }

  @Test
  void keyOfAStateMachineExpires(TroupeTestKit troupe) {
    var counter =
        Consensus.get(troupe.system()).stateMachine("counter", new Count(0), Increment.class);

    assertRepeatsOnlyAfterTheTtl(troupe, () -> troupe.await(counter.submit("k", new Increment())));
  }
}
