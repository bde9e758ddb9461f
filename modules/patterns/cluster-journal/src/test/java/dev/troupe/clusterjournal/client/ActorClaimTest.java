package dev.troupe.clusterjournal.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A classic actor that was restarted can have two batches in flight. */
class ActorClaimTest {

  private final List<CompletableFuture<Long>> sent = new ArrayList<>();
  private final ActorClaim claim =
      new ActorClaim(
          "a",
          (id, isWithdrawn) ->
              CompletableFuture.completedStage(
                  new ActorClaim.Grant(7, 0, new Claimed(0, Found.NONE, 1, 0))),
          CompletableFuture.completedFuture(null));

  @BeforeEach
  void recover() {
    claim.beforeEvents();
  }

  private CompletionStage<Long> write(long last) {
    return claim.write(
        last,
        writer -> {
          sent.add(new CompletableFuture<>());
          return sent.getLast();
        });
  }

  @Test
  void secondBatchIsSentWhenTheFirstHasCompleted() {
    write(1400);
    write(1403);
    assertThat(sent).hasSize(1);

    sent.getFirst().complete(1400L);

    assertThat(sent).hasSize(2);
  }

  @Test
  void secondBatchFailsWithTheFirstAndLeavesNoGap() {
    write(1400);
    var second = write(1403);

    sent.getFirst().completeExceptionally(new IllegalStateException("no majority"));

    assertThat(second).isCompletedExceptionally();
    assertThat(sent).hasSize(1);
  }
}
