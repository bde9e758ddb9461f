package dev.troupe.scenarios.store.checkers;

import static dev.troupe.checkers.Verdict.BROKEN;
import static dev.troupe.checkers.Verdict.HOLDS;
import static dev.troupe.checkers.Verdict.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.Operation;
import dev.troupe.checkers.history.Operation.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checkers for data movement and availability, each at its limit. */
class MovingCheckersTest {

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final List<Operation> operations = new ArrayList<>();

  private Verdict verdict(Checker checker) {
    return checker.check(new History(operations)).verdict();
  }

  private void add(double second, Type type, String function, ObjectNode value) {
    long nanos = Duration.ofMillis((long) (second * 1000)).toNanos();
    int process = operations.size() / 2; // each call has its own
    operations.add(new Operation(operations.size(), nanos, process, type, function, value, ""));
  }

  private void call(double second, Type outcome, String function, ObjectNode value) {
    add(second, Type.INVOKE, function, value);
    add(second, outcome, function, value);
  }

  private void settled(int brought, int sent, int moved) {
    var told = JSON.objectNode().put("brought", brought).put("sent", sent).put("moved", moved);
    call(1, Type.OK, "homes-settled", told);
  }

  @Test
  void transfersAreLimitedToThreeTimesTheDifferingKeys() {
    assertThat(verdict(new OnlyDifferencesMove())).isEqualTo(UNKNOWN);
    settled(0, 0, 1);
    assertThat(verdict(new OnlyDifferencesMove())).isEqualTo(UNKNOWN);
    settled(2, 1, 8);
    assertThat(verdict(new OnlyDifferencesMove())).isEqualTo(HOLDS);
    settled(0, 0, 1);
    assertThat(verdict(new OnlyDifferencesMove())).isEqualTo(BROKEN);
  }

  @Test
  void atMostAQuarterOfAllReplicasMayMove() {
    assertThat(verdict(new OnlyTheShareMoves())).isEqualTo(UNKNOWN);
    for (int i = 0; i < 12; i++) {
      call(1, Type.OK, "partition-taken", JSON.objectNode().put("of", 16));
    }
    assertThat(verdict(new OnlyTheShareMoves())).isEqualTo(HOLDS);
    call(1, Type.OK, "partition-taken", JSON.objectNode().put("of", 16));
    assertThat(verdict(new OnlyTheShareMoves())).isEqualTo(BROKEN);
  }

  private void put(double second, Type outcome, String client) {
    var put = JSON.objectNode().put("key", "k").put("value", client + "/" + operations.size());
    put.put("level", "one").putArray("over");
    call(second, outcome, "put", put);
  }

  /** A success restarts the wait of that client only. */
  @Test
  void noClientMayGoUnservedForMoreThanEightSeconds() {
    assertThat(verdict(new EverybodyIsServed())).isEqualTo(UNKNOWN);
    put(1, Type.OK, "ada");
    put(5, Type.UNKNOWN, "ada");
    put(9, Type.FAIL, "ada");
    put(9.1, Type.OK, "ada");
    put(17, Type.UNKNOWN, "ada");
    assertThat(verdict(new EverybodyIsServed())).isEqualTo(HOLDS);
    put(17.1, Type.OK, "bob");
    put(17.2, Type.UNKNOWN, "ada");
    assertThat(verdict(new EverybodyIsServed())).isEqualTo(BROKEN);
  }
}
