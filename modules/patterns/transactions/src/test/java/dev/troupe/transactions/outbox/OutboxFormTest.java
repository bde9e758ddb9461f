package dev.troupe.transactions.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.DifficultKeys;
import dev.troupe.core.StoredForms;
import dev.troupe.transactions.outbox.OutboxState.Advanced;
import dev.troupe.transactions.outbox.OutboxState.DeadLetterQueue;
import dev.troupe.transactions.outbox.OutboxState.Died;
import dev.troupe.transactions.outbox.OutboxState.Failure;
import dev.troupe.transactions.outbox.OutboxState.Followed;
import dev.troupe.transactions.outbox.OutboxState.Revived;
import dev.troupe.transactions.outbox.OutboxState.Sent;
import dev.troupe.transactions.outbox.OutboxState.Settlement;
import dev.troupe.transactions.outbox.OutboxState.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Events and snapshots of earlier versions are read with the same meaning. */
class OutboxFormTest {

  @Test
  void readsVersion3() {
    Instant at = Instant.parse("2026-12-24T10:00:00.123Z");
    var sent = List.of(new Sent("order|17", 3, 1));
    var readTo = Optional.of("15");
    List<Object> expected =
        List.of(
            new Followed(List.of(new QueuedMessage("order|17", 3, "{}", at, 1))),
            new Advanced("12", 7, sent, readTo),
            new Snapshot(
                "12",
                9,
                8,
                List.of(),
                new TreeMap<>(),
                List.of(),
                readTo,
                Optional.empty(),
                Optional.empty()),
            new Advanced("12", 7, sent, readTo, Optional.of(at), Optional.empty()),
            new Snapshot(
                "12",
                9,
                8,
                List.of(),
                new TreeMap<>(),
                List.of(),
                readTo,
                Optional.of(at),
                Optional.empty()));
    assertThat(StoredForms.read(getClass(), "version-3.txt", expected)).isEqualTo(expected);
  }

  @Test
  void readsVersion2() {
    Instant at = Instant.parse("2026-12-24T10:00:00.123Z");
    var unmapped =
        new OutboxState.Unmapped(
            new QueuedMessage("order|17:a", 3, "", at, 0), "order|17", "12", 33, "Paid", "oA==");
    List<Object> expected =
        List.of(
            unmapped,
            new OutboxState.AllRedriven(),
            new Snapshot(
                "12",
                9,
                8,
                List.of(),
                new TreeMap<>(),
                List.of(unmapped),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            new Topic.Last(
                new TreeMap<>(Map.of("order|17", 3L)), new TreeMap<>(Map.of("order|17", at))));
    assertThat(StoredForms.read(getClass(), "version-2.txt", expected)).isEqualTo(expected);
  }

  @Test
  void readsVersion1() {
    Instant at = Instant.parse("2026-12-24T10:00:00.123Z");
    var message = new QueuedMessage("order|17", 3, "{}", at, 0);
    List<Object> expected =
        List.of(
            new Message("order|17", 3, "{}", at),
            new Advanced("12", 7, List.of(new Sent("order|17", 2, 0)), Optional.empty()),
            new Died(message, "refused", 2, at),
            new Followed(List.of(message)),
            new Revived("order|17", "no such order"),
            new Snapshot(
                "12",
                9,
                8,
                List.of(new Settlement("order|17", 3, 9)),
                new TreeMap<>(
                    Map.of(
                        "order|17",
                        new DeadLetterQueue(
                            List.of(message), Optional.of(new Failure("refused", 2, at))),
                        "order|18",
                        new DeadLetterQueue(List.of(message), Optional.empty()))),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            new Topic.Last(new TreeMap<>(Map.of("order|17", 3L)), new TreeMap<>()));
    assertThat(StoredForms.read(getClass(), "version-1.txt", expected)).isEqualTo(expected);
  }

  /** These keys stay field names: on a shared journal, a node of an older build may read them. */
  @Test
  void snapshotsWithLongAndSimilarKeysReadBack() {
    var queues = DifficultKeys.to(new DeadLetterQueue(List.of(), Optional.empty()));
    DifficultKeys.assertReadBack(
        new Snapshot(
            "12",
            9,
            8,
            List.of(),
            queues,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        new Topic.Last(DifficultKeys.to(3L), DifficultKeys.to(Instant.EPOCH)));
  }
}
