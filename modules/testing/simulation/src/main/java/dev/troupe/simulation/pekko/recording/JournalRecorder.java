package dev.troupe.simulation.pekko.recording;

import dev.troupe.journal.rows.WithRows;
import dev.troupe.simulation.explain.Actor;
import dev.troupe.simulation.explain.Description;
import dev.troupe.simulation.explain.Entry;
import dev.troupe.simulation.explain.Entry.Kind;
import dev.troupe.simulation.explain.EventHistory;
import dev.troupe.simulation.explain.Recorder;
import dev.troupe.simulation.kernel.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.RecoveryPermitter;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.journal.Tagged;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Records the writes and recoveries of one actor, from its messages to and from the journal. The
 * events of libraries, such as the entries of a Raft log, only pass their cause on.
 */
@API(status = API.Status.INTERNAL)
public final class JournalRecorder {

  /**
   * What the recorders of all actors share.
   *
   * @param histories by persistence id; never iterated
   */
  public record Run(
      Loop loop,
      Recorder recorder,
      Predicate<Object> isApplicationEvent,
      Map<String, EventHistory> histories) {

    EventHistory historyOf(String persistenceId) {
      return histories.computeIfAbsent(persistenceId, id -> new EventHistory());
    }
  }

  private final Run run;
  private final Recorder recorder;
  private final Actor actor;
  private final Map<Long, Entry> unconfirmed = new TreeMap<>(); // by sequence number
  private final List<Entry> stashed = new ArrayList<>();
  private Entry recoveryCause;
  private boolean isRecovering;
  private String persistenceId;
  private boolean isOfApplication;
  private Description recovered;
  private Optional<String> change = Optional.empty();

  public JournalRecorder(Run run, Actor actor) {
    this.run = run;
    this.recorder = run.recorder();
    this.actor = actor;
    this.isOfApplication = !actor.isOfSystem();
  }

  /** Inspects a message that the actor sends, and returns its cause. */
  public Entry sent(Object message) {
    Entry last = recorder.cause();
    if (message instanceof RecoveryPermitter.RequestRecoveryPermit$) {
      beginRecovery();
    } else if (message instanceof JournalProtocol.ReplayMessages request) {
      persistenceId = request.persistenceId();
    } else if (message instanceof JournalProtocol.WriteMessages request) {
      List<PersistentRepr> events = eventsOf(request);
      Entry command = events.isEmpty() ? last : commandOf(describe(events.getFirst()));
      for (PersistentRepr event : events) {
        isOfApplication = run.isApplicationEvent().test(valueOf(event));
        last = isOfApplication ? write(event, command) : command;
        unconfirmed.put(event.sequenceNr(), last);
      }
    }
    return last;
  }

  private Entry write(PersistentRepr event, Entry command) {
    Entry write = recorder.add(Kind.WRITE, actor, command, describe(event));
    run.historyOf(event.persistenceId())
        .written(event.sequenceNr(), Description.of(valueOf(event)), write);
    return write;
  }

  private void beginRecovery() {
    isRecovering = true;
    recoveryCause = recorder.cause();
    recovered = Description.plain("no events");
    change = Optional.empty();
    unconfirmed.clear();
    if (recoveryCause != null
        && recoveryCause.isMessageTo(actor)
        && !stashed.contains(recoveryCause)) {
      stashed.add(recoveryCause); // the message that started the actor
    }
  }

  public static List<PersistentRepr> eventsOf(JournalProtocol.WriteMessages request) {
    List<PersistentRepr> events = new ArrayList<>();
    for (var envelope : CollectionConverters.asJava(request.messages())) {
      if (envelope instanceof AtomicWrite write) {
        events.addAll(CollectionConverters.asJava(write.payload()));
      }
    }
    return events;
  }

  /**
   * Pekko unstashes commands inside one step, where they cannot be told apart. The oldest of those
   * with the most values in common with the event is taken for its cause.
   */
  private Entry commandOf(Description event) {
    if (stashed.isEmpty()) {
      return recorder.cause();
    }
    Entry best = stashed.getFirst();
    for (Entry command : stashed) {
      best = command.valuesSharedWith(event) > best.valuesSharedWith(event) ? command : best;
    }
    stashed.subList(0, stashed.indexOf(best) + 1).clear();
    return best;
  }

  public void receivedCommand(Entry command) {
    if (isBusy()) {
      stashed.add(command);
    }
  }

  /** Inspects a library's message that the actor is about to handle. */
  public void received(Object message) {
    switch (message) {
      case JournalProtocol.WriteMessageSuccess written -> confirm(written.persistent(), null);
      case JournalProtocol.WriteMessageFailure failed -> confirm(failed.message(), failed.cause());
      case JournalProtocol.WriteMessageRejected no -> confirm(no.message(), no.cause());
      // The request is not seen if the permitter had not started yet.
      case RecoveryPermitter.RecoveryPermitGranted$ permit when !isRecovering -> beginRecovery();
      case SnapshotProtocol.LoadSnapshotResult loaded when loaded.snapshot().isDefined() ->
          recovered = Description.of(loaded.snapshot().get().snapshot()).between("snapshot ", "");
      case JournalProtocol.ReplayedMessage replayed when isRecovering ->
          replay(replayed.persistent());
      case JournalProtocol.RecoverySuccess done when isRecovering ->
          endRecovery(done.highestSequenceNr());
      default -> {
        // Nothing else concerns the journal.
      }
    }
  }

  private void replay(PersistentRepr event) {
    isOfApplication = run.isApplicationEvent().test(valueOf(event));
    recovered = describe(event).between("up to ", "");
    Optional<String> earlier = change;
    change =
        run.historyOf(event.persistenceId())
            .replayed(event.sequenceNr(), Description.of(valueOf(event)))
            .or(() -> earlier);
  }

  private void endRecovery(long highestNumber) {
    isRecovering = false;
    run.historyOf(persistenceId).recovered(highestNumber);
    if (isOfApplication) {
      Entry start =
          recorder.add(Kind.START, actor, recoveryCause, recovered.between("recovers ", ""));
      change.ifPresent(start::remark);
      recorder.causedBy(start);
    }
  }

  /** A journal that batches writes would otherwise pass on the cause of another write. */
  private void confirm(PersistentRepr event, Throwable failure) {
    Entry write = unconfirmed.remove(event.sequenceNr());
    recorder.causedBy(write);
    if (write != null && run.isApplicationEvent().test(valueOf(event))) {
      if (failure == null) {
        write.completed(run.loop().nanos());
      } else {
        write.failed(failure);
      }
    }
  }

  public void stepEnded() {
    if (!isBusy()) {
      stashed.clear();
    }
  }

  private boolean isBusy() {
    return isRecovering || !unconfirmed.isEmpty();
  }

  /** Returns an event without its tags or rows. */
  public static Object valueOf(PersistentRepr event) {
    return switch (event.payload()) {
      case Tagged it -> it.payload();
      case WithRows it -> it.event();
      default -> event.payload();
    };
  }

  private static Description describe(PersistentRepr event) {
    return Description.of(valueOf(event))
        .between("event " + event.sequenceNr() + ": ", "")
        .withValue("event=" + event.sequenceNr());
  }
}
