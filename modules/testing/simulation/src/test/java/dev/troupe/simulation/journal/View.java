package dev.troupe.simulation.journal;

import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.journal.store.ConsumerCutOffException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * A consumer of one tag that stores its offset outside the journal, and retries after any failure.
 * It must receive every acknowledged event, except those deleted while it was not registered.
 */
final class View {

  private record Expected(Entity entity, long sequenceNr, String event) {}

  final String tag;
  boolean isBusy;

  private final Workload workload;
  private final String name;
  private final List<Expected> expected = new ArrayList<>();
  private final Set<String> received = new TreeSet<>();
  private long offset;
  private boolean isRegistered;
  private boolean mustUnregister;
  private boolean isOffsetRejected;

  View(Workload workload, String name, String tag) {
    this.workload = workload;
    this.name = name;
    this.tag = tag;
  }

  void expect(Entity entity, long sequenceNr, String event) {
    expected.add(new Expected(entity, sequenceNr, event));
  }

  void dataLost() {
    expected.clear();
    isRegistered = false;
  }

  boolean isCaughtUp() {
    return expected.isEmpty() && !isOffsetRejected;
  }

  boolean isOffsetRejected() {
    return isOffsetRejected;
  }

  /** Starts again from the first event, as a new consumer. */
  void rebuild() {
    offset = 0;
    isOffsetRejected = false;
    mustUnregister = true;
    isRegistered = false;
  }

  void poll(ActorSystem<?> system) {
    isBusy = true;
    var journal =
        PersistenceQuery.get(system)
            .getReadJournalFor(LogReadJournal.class, LogReadJournal.IDENTIFIER);
    CompletionStage<Done> done =
        mustUnregister
            ? journal.forget(name).whenComplete((ok, failure) -> mustUnregister = failure != null)
            : journal.seen(name, Offset.sequence(offset)).thenCompose(ok -> read(journal, system));
    done.whenComplete((ok, failure) -> finished(failure));
  }

  private CompletionStage<Done> read(LogReadJournal journal, ActorSystem<?> system) {
    if (!isRegistered) {
      expected.removeIf(it -> it.sequenceNr() <= it.entity().deletionRequested);
      isRegistered = true;
    }
    int due = expected.size();
    return journal
        .newest()
        .thenCompose(
            newest ->
                journal
                    .currentEventsByTag(tag, Offset.sequence(offset))
                    .runWith(Sink.seq(), system)
                    .thenApply(events -> apply(events, newest)))
        // This fails if the consumer was cut off while it read.
        .thenCompose(next -> journal.seen(name, next))
        .thenApply(ok -> check(due));
  }

  private Offset apply(List<EventEnvelope> events, Offset newest) {
    for (EventEnvelope event : events) {
      long next = ((Sequence) event.offset()).value();
      if (next <= offset) {
        workload.violation("the offsets of a query do not ascend", name);
      }
      offset = next;
      received.add((String) event.event());
    }
    offset = Math.max(offset, ((Sequence) newest).value());
    return Offset.sequence(offset);
  }

  private Done check(int due) {
    List<Expected> checked = expected.subList(0, due);
    if (checked.stream().anyMatch(it -> !received.contains(it.event()))) {
      String from = isOffsetRejected ? ", from an offset that was rejected before" : "";
      workload.violation("a view skipped an acknowledged event" + from, name);
    }
    checked.clear();
    isOffsetRejected = false;
    return Done.getInstance();
  }

  private void finished(Throwable failure) {
    isBusy = false;
    Throwable cause = failure == null ? null : workload.failed(failure);
    if (cause instanceof ConsumerCutOffException) {
      rebuild();
    } else if (cause instanceof IllegalArgumentException
        && cause.getMessage().startsWith("offset")) {
      isOffsetRejected = true;
      workload.reached("offset-rejected");
    }
  }
}
