package dev.troupe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.History;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RunTest {
  record Ids(List<Integer> ids) {}

  private final Call<Ids, Ids> call =
      new Call<>(
          new Operation<>("reverse", Ids.class, Ids.class),
          Payloads.parse("{\"ids\":[1,2]}"),
          1,
          "node-1",
          new Reply(Reply.Kind.SUCCEEDED, "{\"ids\":[2,1]}"),
          Instant.EPOCH,
          Instant.EPOCH);

  private final Run run =
      new Run(
          new Plan<Void>(),
          List.of("node-1"),
          List.of(call),
          List.of(),
          List.of(),
          () -> History.part(List.of()));

  private Verdict verdictOf(Consumer<Run> check) {
    return run.evaluate(new Plan.Expectation("check", check, false)).verdict();
  }

  @Test
  void changingAValueDoesNotAffectTheNextReadOfIt() {
    Consumer<Run> checkAndClear =
        it -> {
          it.check(call.argument().ids().equals(List.of(1, 2)), "%s", call.argument());
          it.check(call.result().ids().equals(List.of(2, 1)), "%s", call.result());
          call.argument().ids().clear();
          call.result().ids().clear();
        };

    assertThat(verdictOf(checkAndClear.andThen(checkAndClear))).isEqualTo(Verdict.HOLDS);
  }
}
