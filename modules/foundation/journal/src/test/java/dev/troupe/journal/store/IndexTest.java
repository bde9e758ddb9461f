package dev.troupe.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexTest {

  private record Found(JournalRecord.Head head, long offset) {}

  /** An index's query results, and the records that it considers live. */
  private record Answers(long highest, long deletedTo, List<Long> addresses, List<Long> live) {}

  @Test
  void recordsInAnyOrderGiveTheSameIndex() {
    List<Found> records =
        List.of(
            write(1, 3, 100),
            write(4, 1, 200),
            delete(2, 4, 300),
            write(1, 3, 400), // a copy by the cleaner
            write(5, 2, 500),
            delete(3, 6, 600),
            delete(3, 6, 700)); // a copy by the cleaner
    Answers expected = new Answers(6, 3, List.of(200L, 500L), List.of(200L, 500L, 700L));
    int orders = 0;
    for (List<Found> order : permutations(records)) {
      assertThat(answers(order)).as("%s", order).isEqualTo(expected);
      orders++;
    }
    assertThat(orders).isEqualTo(5040);
  }

  /** The segment of the earlier copy may be deleted. */
  @Test
  void ofTwoCopiesTheLaterOneCounts() {
    for (List<Found> order : permutations(List.of(write(1, 1, 100), write(1, 1, 400)))) {
      assertThat(answers(order).addresses()).as("%s", order).containsExactly(400L);
    }
  }

  /** A large one is encoded in parts. */
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {100, 200_000})
  void indexSurvivesEncodingAndDecoding(int writes) {
    Index index = new Index();
    for (int i = 0; i < writes; i++) {
      long offset = 1000L * i;
      index.add(
          new JournalRecord.Head.OfWrite("id-" + i % 7, i / 7 + 1, 1, -1),
          offset,
          10 + i,
          List.of("t" + i % 3));
    }
    index.add(delete(5, 15, 123_456).head(), 123_456, 30, List.of());
    List<ByteBuffer> parts = index.encode();
    assertThat(parts.size() > 1).isEqualTo(writes > 100);
    var whole = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
    parts.forEach(part -> whole.put(part.duplicate()));
    Index decoded = Index.decode(whole.flip());
    assertThat(decoded.encode()).isEqualTo(index.encode());
    for (int i = 0; i < 7; i++) {
      assertThat(decoded.highest("id-" + i)).isEqualTo(index.highest("id-" + i));
      assertThat(decoded.addresses("id-" + i, 1, 99, 99))
          .isEqualTo(index.addresses("id-" + i, 1, 99, 99));
    }
  }

  private static Found write(long first, int count, long offset) {
    return new Found(new JournalRecord.Head.OfWrite("a", first, count, 100 * first), offset);
  }

  private static Found delete(long to, long highest, long offset) {
    return new Found(new JournalRecord.Deletion("a", to, highest), offset);
  }

  private static Answers answers(List<Found> records) {
    Index index = new Index();
    records.forEach(record -> index.add(record.head(), record.offset(), 10, List.of()));
    List<Long> addresses = new ArrayList<>();
    for (long address : index.addresses("a", 0, Long.MAX_VALUE, 99)) {
      addresses.add(address);
    }
    List<Long> live = new ArrayList<>();
    index.forEachLive(record -> live.add(record.offset()));
    return new Answers(index.highest("a"), index.deletedTo("a"), addresses, live);
  }

  private static <T> List<List<T>> permutations(List<T> items) {
    if (items.isEmpty()) {
      return List.of(List.of());
    }
    List<List<T>> all = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      List<T> rest = new ArrayList<>(items);
      T item = rest.remove(i);
      for (List<T> order : permutations(rest)) {
        List<T> whole = new ArrayList<>(Collections.singletonList(item));
        whole.addAll(order);
        all.add(whole);
      }
    }
    return all;
  }
}
