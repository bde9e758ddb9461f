package dev.troupe.transactions.outbox;

import static org.assertj.core.api.Assertions.assertThat;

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
    List<Object> expected =
        List.of(
            new Message("order|17", 3, "{}", Instant.parse("2026-12-24T10:00:00.123Z"), 1),
            new Advanced("12", 7, List.of(new Sent("order|17", 3, 1)), Optional.of("15")),
            new Snapshot("12", 9, 8, List.of(), new TreeMap<>(), List.of(), Optional.of("15")));
    assertThat(StoredForms.read(getClass(), "version-3.txt", expected)).isEqualTo(expected);
  }

  @Test
  void readsVersion2() {
    Instant at = Instant.parse("2026-12-24T10:00:00.123Z");
    var unmapped =
        new OutboxState.Unmapped(
            new Message("order|17:a", 3, "", at), "order|17", "12", 33, "Paid", "oA==");
    List<Object> expected =
        List.of(
            unmapped,
            new OutboxState.AllRedriven(),
            new Snapshot(
                "12", 9, 8, List.of(), new TreeMap<>(), List.of(unmapped), Optional.empty()),
            new Topic.Last(
                new TreeMap<>(Map.of("order|17", 3L)), new TreeMap<>(Map.of("order|17", at))));
    assertThat(StoredForms.read(getClass(), "version-2.txt", expected)).isEqualTo(expected);
  }

  @Test
  void readsVersion1() {
    Instant at = Instant.parse("2026-12-24T10:00:00.123Z");
    var message = new Message("order|17", 3, "{}", at);
    List<Object> expected =
        List.of(
            message,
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
                Optional.empty()),
            new Topic.Last(new TreeMap<>(Map.of("order|17", 3L)), new TreeMap<>()));
    assertThat(StoredForms.read(getClass(), "version-1.txt", expected)).isEqualTo(expected);
  }
}
