package dev.troupe.clusterjournal.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Answers;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Fenced;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private final List<Changes> sent = new ArrayList<>();
  private final List<CompletableFuture<Object>> answers = new ArrayList<>();
  private long now;
  private final Batches batches = new Batches(this::send, 200, () -> now, TIMEOUT, Runnable::run);

  private CompletableFuture<Object> send(Supplier<Changes> changes) {
    sent.add(changes.get());
    answers.add(new CompletableFuture<>());
    return answers.getLast();
  }

  private CompletableFuture<Object> change(String id) {
    return batches
        .change(Journal.CODEC.bytes(new DeleteEvents(id, 1, 1)), () -> false)
        .toCompletableFuture();
  }

  @Test
  void changesThatArriveDuringABatchFormTheNextOne() {
    var first = change("a");
    var second = change("b");
    var third = change("c");
    assertThat(sent).hasSize(1);
    answers.get(0).complete(new Answers(List.of(Journal.CODEC.bytes(new Done()))));
    assertThat(first).isCompletedWithValue(new Done());
    assertThat(sent.get(1).all()).hasSize(2);
    answers
        .get(1)
        .complete(
            new Answers(
                List.of(Journal.CODEC.bytes(new Fenced()), Journal.CODEC.bytes(new Done()))));
    assertThat(second).isCompletedWithValue(new Fenced());
    assertThat(third).isCompletedWithValue(new Done());
  }

  @Test
  void fullBatchIsSplitAndFailedBatchDoesNotBlockTheNext() {
    change("a");
    var large = change("b".repeat(150));
    var next = change("c".repeat(150));
    answers.get(0).completeExceptionally(new IllegalStateException("no majority"));
    assertThat(sent.get(1).all()).hasSize(1);
    answers.get(1).completeExceptionally(new IllegalStateException("no majority"));
    assertThat(large).isCompletedExceptionally();
    assertThat(sent).hasSize(3);
    assertThat(next).isNotDone();
  }

  @Test
  void changeThatWaitedLongerThanTheTimeoutFailsWithoutBeingSent() {
    change("a");
    var late = change("b");
    now += TIMEOUT.toNanos() + 1;
    answers.get(0).completeExceptionally(new IllegalStateException("no majority"));
    assertThat(late).isCompletedExceptionally();
    assertThat(sent).hasSize(1);
  }

  /** As when thousands of actors start at once. */
  @Test
  void burstOfSmallChangesFitsIntoLogEntries() {
    var config = ConfigFactory.load();
    var many =
        new Batches(
            this::send,
            ClusterJournalSettings.from(config).maxBytes(config),
            () -> now,
            TIMEOUT,
            Runnable::run);
    for (int i = 0; i < 5000; i++) {
      many.change(
          Journal.CODEC.bytes(new Claim("cart|" + i, Long.MAX_VALUE - i, 1, true)), () -> false);
    }
    answers.get(0).complete(new Answers(List.of(Journal.CODEC.bytes(new Done()))));
    assertThat(Journal.CODEC.bytes(sent.get(1)).length)
        .isLessThanOrEqualTo(config.getInt("troupe.replicated-log.max-command-bytes"));
    var snapshot = new Found(new Snapshot(1 << 20, Long.MAX_VALUE), 1);
    int answer =
        Journal.CODEC.bytes(new Claimed(1 << 20, snapshot, 1 << 20, Journal.FIRST_TOKEN)).length;
    assertThat((long) answer * sent.get(1).all().size())
        .isLessThan(config.getBytes("pekko.remote.artery.advanced.maximum-frame-size"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void answeredWriterJoinsTheNextBatchButIsNotAwaitedForLong(boolean writesAgain) {
    var tasks = new ArrayDeque<Runnable>();
    var gathering = new Batches(this::send, 200, () -> now, TIMEOUT, tasks::add);
    gathering
        .change(new byte[1], () -> false)
        .thenRun(
            () -> {
              if (writesAgain) {
                tasks.add(() -> gathering.change(new byte[1], () -> false));
              }
            });
    gathering.change(new byte[1], () -> false);

    answers.getFirst().complete(new Answers(List.of(Journal.CODEC.bytes(new Done()))));
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }

    assertThat(sent).map(it -> it.all().size()).containsExactly(1, writesAgain ? 2 : 1);
  }
}
