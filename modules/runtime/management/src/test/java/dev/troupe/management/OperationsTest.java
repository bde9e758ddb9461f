package dev.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.management.Operations.Operation;
import dev.troupe.management.Operations.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OperationsTest {

  private static final Request BACKUP = new Request.Backup("/a");

  private final Operations operations = new Operations();
  private final List<CompletableFuture<String>> started = new ArrayList<>();

  private Operation start(String id, Request request) {
    return operations.start(
        id,
        request,
        () -> {
          started.add(new CompletableFuture<>());
          return started.getLast();
        });
  }

  @Test
  void retryDoesNotStartTheOperationAgain() {
    assertThat(start("a", BACKUP).state()).isEqualTo(State.RUNNING);
    assertThat(start("a", BACKUP).state()).isEqualTo(State.RUNNING);
    started.getFirst().complete("written");
    assertThat(start("a", BACKUP).result()).isEqualTo(Optional.of("written"));
    assertThatThrownBy(() -> start("a", new Request.Restore("/a")))
        .isInstanceOf(RejectedException.class);
    assertThat(started).hasSize(1);
  }

  @Test
  void onlyARejectionOrUnavailabilityMeansThatNothingWasDone() {
    List<RuntimeException> failures =
        List.of(
            new RejectedException("a"),
            new UnavailableException("b"),
            new OutcomeUnknownException("c"),
            new IllegalStateException("d"));
    for (RuntimeException failure : failures) {
      start(failure.getMessage(), BACKUP);
      started.getLast().completeExceptionally(failure);
    }
    operations.start(
        "e",
        BACKUP,
        () -> {
          throw new RejectedException("thrown");
        });
    assertThat(operations.all())
        .map(it -> it.state() + " " + it.error().orElseThrow())
        .containsExactly(
            "REJECTED a",
            "UNAVAILABLE b",
            "UNKNOWN c",
            "UNKNOWN java.lang.IllegalStateException: d",
            "REJECTED thrown");
  }

  @Test
  void runningOperationsAreLimited() {
    for (int i = 0; i < Operations.MAX_RUNNING; i++) {
      start("id-" + i, BACKUP);
    }
    assertThatThrownBy(() -> start("more", BACKUP)).isInstanceOf(UnavailableException.class);
    started.getFirst().complete("written");
    assertThat(start("more", BACKUP).state()).isEqualTo(State.RUNNING);
  }

  @Test
  void longOperationOutlastsManyShortOnes() {
    start("long", BACKUP);
    for (int i = 0; i < Operations.MAX_KEPT + 5; i++) {
      start("id-" + i, BACKUP);
      started.getLast().complete("written");
    }
    started.getFirst().complete("at last");
    start("next", BACKUP);
    assertThat(operations.all()).hasSize(Operations.MAX_KEPT);
    assertThat(operations.find("id-0")).isEmpty();
    assertThat(operations.find("long").orElseThrow().state()).isEqualTo(State.DONE);
  }
}
