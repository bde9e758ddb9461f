package dev.troupe.checkers.linear;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.checkers.history.HistoryException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a model refuses, and the parts that models are made of. */
class ModelsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "register     | cas [0,1]                 | [0,1]            | register does not know 'cas', it knows read, write",
        "register     | read \"x\"                | 1                | argument of 'read' must be null",
        "map          | append [\"x\",null]       |                  | with a value to append",
        "cas-register | cas 1                     | 1                | argument of 'cas' must be [old new]",
        "registers    | txn [[\"w\",\"x\"]]       |                  | argument of 'txn' must be a list of",
        "registers    | txn [[\"r\",\"x\",null]]  | [[\"r\",\"y\",1]] | answer of 'txn' must be the transaction",
        "queue        | enqueue                   |                  | other than null",
        "log          | append 5                  | 7                | answer of 'append' must be {\"offset\":n}",
        "log          | read {\"offset\":-1}      | 7                | argument of 'read' must be {\"offset\":n}",
        "set          | contains 1                | 1                | answer of 'contains' must be true or false",
        "set          | read                      | [1,1]            | a list without doubles",
        "mutex        | lock                      |                  | mutex does not know 'lock'",
      })
  void unknownValueIsRejectedByName(String model, String asked, String answered, String message) {
    String lines = "0 ! " + asked + "\n0 = " + (answered == null ? "" : answered);
    Linearizability checker = new Linearizability(LinearModels.named(model).orElseThrow());
    assertThatThrownBy(() -> checker.check(Lines.of(lines)))
        .isInstanceOf(HistoryException.class)
        .hasMessageContaining("operation ")
        .hasMessageContaining(message);
  }

  @Test
  void everyModelIsFoundByItsName() {
    assertThat(LinearModels.names())
        .containsExactlyElementsOf(Specs.ALL.stream().map(Spec::model).toList())
        .allSatisfy(name -> assertThat(LinearModels.named(name)).isPresent());
    assertThat(LinearModels.named("stack")).isEmpty();
  }

  @Test
  void oneNumberIsOneValueWhateverHoldsIt() {
    Numbering values = new Numbering();
    assertThat(values.of(Lines.json("1")))
        .isEqualTo(values.of(com.fasterxml.jackson.databind.node.LongNode.valueOf(1)))
        .isNotEqualTo(values.of(Lines.json("\"1\"")));
    assertThat(values.of(Lines.json("{\"a\":1,\"b\":2}")))
        .isEqualTo(values.of(Lines.json("{\"b\":2,\"a\":1}")));
    assertThat(values.of(Lines.json(""))).isEqualTo(Numbering.NOTHING);
  }

  /** Sequences share an array; none may see what another appended. */
  @Tag("slow")
  @Test
  void sequencesThatShareAnArrayAreIndependent() {
    for (long seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      List<Sequence> sequences = new ArrayList<>(List.of(Sequence.empty()));
      List<List<Integer>> expected = new ArrayList<>(List.of(List.of()));
      for (int i = 0; i < 100; i++) {
        int from = random.nextInt(sequences.size());
        List<Integer> list = new ArrayList<>(expected.get(from));
        if (random.nextInt(3) == 0 && !list.isEmpty()) {
          list.removeFirst();
          sequences.add(sequences.get(from).withoutFirst());
        } else {
          int element = random.nextInt(2);
          list.add(element);
          sequences.add(sequences.get(from).append(element));
        }
        expected.add(list);
      }
      for (int i = 0; i < sequences.size(); i++) {
        Sequence sequence = sequences.get(i);
        assertThat(IntStream.range(0, sequence.size()).map(sequence::get).toArray())
            .as("seed %d", seed)
            .containsExactly(expected.get(i).stream().mapToInt(x -> x).toArray());
        for (int j = 0; j < sequences.size(); j++) {
          boolean same = expected.get(i).equals(expected.get(j));
          assertThat(sequences.get(i).equals(sequences.get(j))).as("seed %d", seed).isEqualTo(same);
          assertThat(!same || sequences.get(i).hashCode() == sequences.get(j).hashCode()).isTrue();
        }
      }
    }
  }

  /** Rows share an array too, which must be each one's own whenever it is asked. */
  @Tag("slow")
  @Test
  void versionsThatShareAnArrayAreIndependent() {
    for (long seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      List<PersistentArray> rows =
          new ArrayList<>(List.of(PersistentArray.empty(), PersistentArray.empty()));
      List<int[]> expected = new ArrayList<>(List.of(new int[20], new int[20]));
      for (int i = 0; i < 100; i++) {
        int from = random.nextInt(rows.size());
        int place = random.nextInt(20);
        int value = random.nextInt(3);
        int[] row = expected.get(from).clone();
        row[place] = value;
        expected.add(row);
        rows.add(rows.get(from).with(place, value));
      }
      for (int i = 0; i < rows.size(); i++) {
        PersistentArray row = rows.get(i);
        assertThat(IntStream.range(0, 20).map(row::get)).containsExactly(box(expected.get(i)));
        assertThat(row.filled()).isEqualTo((int) row.places().count());
        for (int j = 0; j < rows.size(); j++) {
          boolean same = Arrays.equals(expected.get(i), expected.get(j));
          assertThat(row.equals(rows.get(j))).as("seed %d", seed).isEqualTo(same);
          assertThat(!same || row.hashCode() == rows.get(j).hashCode()).isTrue();
        }
      }
    }
  }

  private static Integer[] box(int[] row) {
    return IntStream.of(row).boxed().toArray(Integer[]::new);
  }
}
