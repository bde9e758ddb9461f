package dev.troupe.checkers.form;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Lines;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.bounds.SetBounds;
import dev.troupe.checkers.history.Operation.Type;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several objects in one history, against a history for each. */
@Tag("slow")
class EachKeyTest {

  @Test
  void worstVerdictOfAllKeysWins() {
    SetBounds checker = new SetBounds();
    int[] seen = new int[Verdict.values().length];
    for (int seed = 0; seed < 3_000; seed++) {
      Random random = new Random(seed);
      Lines[] alone = {new Lines(), new Lines(), new Lines()};
      Lines together = new Lines();
      boolean[] used = new boolean[alone.length];
      for (int call = 0; call < 12; call++) {
        int key = random.nextInt(1 + seed % 3);
        used[key] = true;
        if (random.nextInt(3) > 0) {
          JsonNode element = Lines.json("" + random.nextInt(2));
          alone[key].invoke(0, "add", element).end(0, ok(), element);
          together.invoke(0, "add", pair(key, element)).end(0, ok(), pair(key, element));
        } else {
          JsonNode shown = Lines.json(random.nextInt(4) == 0 ? "[0]" : "[0,1]");
          alone[key].invoke(0, "read", Lines.json("null")).end(0, ok(), shown);
          together.invoke(0, "read", pair(key, Lines.json("null"))).end(0, ok(), pair(key, shown));
        }
      }
      Verdict worst = Verdict.HOLDS;
      for (int key = 0; key < alone.length; key++) {
        Verdict one = used[key] ? checker.check(alone[key].history()).verdict() : Verdict.HOLDS;
        worst = worst == Verdict.BROKEN || one == Verdict.HOLDS ? worst : one;
      }
      CheckResult result = checker.check(together.history());
      assertThat(result.verdict()).as("seed %d: %s", seed, result).isEqualTo(worst);
      seen[worst.ordinal()]++;
    }
    assertThat(seen).doesNotContain(0);
  }

  /** The lines of a counterexample are found by them. */
  @Test
  void operationsKeepTheirPlacesInTheWholeHistory() {
    CheckResult result =
        new SetBounds()
            .check(
                new Lines()
                    .call(0, "add", "['a',1]")
                    .call(0, "add", "['b',1]")
                    .call(0, "read", "['a',null]", "['a',[1]]")
                    .call(0, "read", "['b',null]", "['b',[]]")
                    .history());
    assertThat(result.evidence())
        .containsExactly(
            "key b: 1 acknowledged by operation 3, missing in the read by operation 7");
    assertThat(result.counterexample().orElseThrow().steps())
        .extracting(step -> step.call().invocation().index())
        .containsExactly(2L, 6L);
  }

  private static Type ok() {
    return Type.OK;
  }

  private static JsonNode pair(int key, JsonNode value) {
    return JsonNodeFactory.instance.arrayNode().add("k" + key).add(value);
  }
}
