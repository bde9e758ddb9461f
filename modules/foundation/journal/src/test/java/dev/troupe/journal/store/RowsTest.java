package dev.troupe.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.log.storage.FaultyStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RowsTest {

  /** Mostly ascending keys, as in the log, with some out of order. */
  @Tag("slow")
  @Test
  void rowsAreFoundAfterOutOfOrderInserts() {
    for (int seed = 0; seed < 30; seed++) {
      Random random = FaultyStorage.random(seed);
      var rows = new Rows(3);
      var model = new TreeMap<Long, List<Long>>();
      long highest = 100;
      for (int step = 0; step < 1500; step++) {
        highest += 1 + (random.nextInt(3) == 0 ? random.nextInt(1 << random.nextInt(10)) : 0);
        long key = random.nextInt(3) == 0 ? highest : highest - random.nextInt(20_000);
        long number = random.nextLong() >> random.nextInt(64);
        rows.put(key, number, step / 10);
        model.put(key, List.of(key, number, step / 10L));
        if (random.nextInt(200) == 0) {
          int removed = random.nextInt(model.size() + 1);
          rows.removeFirst(removed);
          model.keySet().removeAll(List.copyOf(model.keySet()).subList(0, removed));
        }
        assertThat(rows.size()).isEqualTo(model.size());
        long asked = highest - random.nextInt(1000);
        assertThat(rows.find(asked).map(RowsTest::list))
            .isEqualTo(Optional.ofNullable(model.get(asked)));
      }
      assertThat(list(rows.all())).as("seed %d", seed).isEqualTo(List.copyOf(model.values()));
      for (long key = highest - 1000; key <= highest + 1; key++) {
        Long floor = model.floorKey(key);
        var behind = floor == null ? model : model.tailMap(floor);
        assertThat(list(rows.from(key)).size()).as("from %d", key).isEqualTo(behind.size());
      }
    }
  }

  @Test
  void withoutRowsNothingIsFound() {
    var rows = new Rows(2);
    rows.put(1, 1);
    rows.removeFirst(1);
    assertThat(rows.find(1)).isEmpty();
    assertThat(rows.all().next()).isFalse();
    assertThat(rows.from(1).next()).isFalse();
    rows.put(1, 2);
    assertThat(list(rows.all())).containsExactly(List.of(1L, 2L));
  }

  private static List<List<Long>> list(Rows.Cursor cursor) {
    var rows = new ArrayList<List<Long>>();
    while (cursor.next()) {
      rows.add(list(cursor.row));
    }
    return rows;
  }

  private static List<Long> list(long[] row) {
    var numbers = new ArrayList<Long>();
    for (long number : row) {
      numbers.add(number);
    }
    return numbers;
  }
}
