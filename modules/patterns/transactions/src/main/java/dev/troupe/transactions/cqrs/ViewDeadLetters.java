package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.text.Texts;
import dev.troupe.transactions.offsets.UnreadableEvents;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** A view's dead letters. They are in its database, where the projector finds what was changed. */
record ViewDeadLetters(View view) implements DeadLetters {

  private interface Operation<T> {
    List<T> on(FailedEvents events) throws SQLException;
  }

  @Override
  public CompletionStage<List<Entry>> list(int max) {
    return each(
        events -> entries(events, Math.max(0, max)),
        all -> all.limit(Math.max(0, max)).toList(),
        UnavailableException::new);
  }

  private List<Entry> entries(FailedEvents events, int max) throws SQLException {
    var entries = new ArrayList<Entry>();
    for (var head : events.deadSince(Long.MAX_VALUE, max)) {
      for (var stored : events.events(head, 1, view.codec())) {
        String id = FailedEvents.id(events.generation(), head.ordinal());
        Callable<String> text =
            () -> UnreadableEvents.requireReadable(stored.event()).event().toString();
        String payload = Callbacks.call(() -> Texts.cut(text.call(), 1_000), e -> "");
        entries.add(new Entry(id, payload, head.reason(), head.attempts()));
      }
    }
    return entries;
  }

  @Override
  public CompletionStage<Boolean> retry(String id) {
    return any(events -> List.of(events.redrive(ordinal(events, id), ordinal(events, id)) > 0));
  }

  @Override
  public CompletionStage<Integer> retryAll() {
    return each(
        events -> List.of(events.redrive(0, Long.MAX_VALUE)),
        all -> all.reduce(0, Integer::sum),
        OutcomeUnknownException::new);
  }

  @Override
  public CompletionStage<Boolean> drop(String id) {
    return any(
        events -> {
          var head = events.head(ordinal(events, id));
          return List.of(head.isPresent() && events.skip(head.get()));
        });
  }

  @Override
  public Optional<Duration> retention() {
    return view.projection().deadLetterRetention();
  }

  /** Returns -1 if the id is not of this generation. */
  private static long ordinal(FailedEvents events, String id) {
    return id.matches(events.generation().number() + "-\\d{1,18}")
        ? Long.parseLong(id.split("-")[1])
        : -1;
  }

  private CompletionStage<Boolean> any(Operation<Boolean> change) {
    return each(change, all -> all.anyMatch(it -> it), OutcomeUnknownException::new);
  }

  private <T, R> CompletionStage<R> each(
      Operation<T> operation,
      Function<Stream<T>, R> combine,
      Function<String, TroupeException> onOutage) {
    Generations.Work<R> work =
        (connection, views) -> {
          var results = new ArrayList<T>();
          for (FailedEvents events : view.failedEvents(connection, views)) {
            results.addAll(operation.on(events));
          }
          return combine.apply(results.stream());
        };
    var runners = view.runners();
    Callable<R> transaction = () -> view.database().transact(work);
    return StoppedNode.guard(
        view.system(),
        () -> view.requests().inTime(runners.sql(runners.operators, transaction), onOutage));
  }
}
