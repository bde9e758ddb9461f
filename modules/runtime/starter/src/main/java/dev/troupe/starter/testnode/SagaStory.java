package dev.troupe.starter.testnode;

import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaHistory;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** A saga's history as text, with the lines of {@code troupe saga history}. */
final class SagaStory {
  private static final int MAX_LINES = 40;

  private SagaStory() {}

  static String of(Sagas<?> sagas, Saga.Standing saga) {
    List<Saga.Event> events =
        Sagas.history(sagas, saga.id())
            .exceptionally(unavailable -> List.of())
            .toCompletableFuture()
            .join();
    List<SagaHistory.Line> lines = SagaHistory.of(saga, events).events();
    var text = new StringBuilder("%s is %s".formatted(saga.id().client(), saga.status()));
    text.append(saga.note().isEmpty() ? "" : ": " + saga.note());
    int omitted = Math.max(0, lines.size() - MAX_LINES);
    text.append(omitted == 0 ? "" : "\n  (%d earlier lines)".formatted(omitted));
    lines.stream().skip(omitted).forEach(it -> text.append("\n  ").append(line(it)));
    return text.toString();
  }

  private static String line(SagaHistory.Line it) {
    String step = it.step().isEmpty() ? "" : it.step() + ": ";
    return "%s  %s%s %s"
        .formatted(it.at().truncatedTo(ChronoUnit.MILLIS), step, it.event(), it.detail())
        .strip();
  }
}
