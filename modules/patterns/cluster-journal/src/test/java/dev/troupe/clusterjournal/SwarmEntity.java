package dev.troupe.clusterjournal;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.journal.Tagged;
import scala.Option;

/**
 * A persistent actor that reports everything it sees to its {@link EntityModel}. It uses the
 * classic API, which alone has {@code persistAsync} and explicit deletions.
 */
final class SwarmEntity extends AbstractPersistentActor {

  static final String TAG = "all";

  sealed interface Command {}

  /** Writes the events atomically, or else with one {@code persistAsync} each. */
  record Write(List<String> events, boolean isAtomic, String extraTag) implements Command {}

  /** Deletes all events but the last {@code keep}; with 0, up to {@code Long.MAX_VALUE}. */
  record Delete(int keep) implements Command {}

  record TakeSnapshot(int bytes) implements Command {}

  record Restart() implements Command {}

  record Stop() implements Command {}

  /** Makes the supervisor restart the actor. */
  static final class InjectedFailure extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Receives the outcomes that the model does not check. */
  interface Listener {
    void reached(String what);

    void failed(EntityModel.Incarnation incarnation, Throwable cause);

    void restarted(EntityModel.Incarnation incarnation);

    void stopped();
  }

  private final EntityModel model;
  private final Listener listener;
  private final SortedMap<Long, String> replayed = new TreeMap<>();
  private EntityModel.Incarnation incarnation;
  private long snapshot;
  private long submitted;
  private boolean isRestarted;

  /** A deletion of everything covers at least the events up to here. */
  private long deletingAllTo;

  SwarmEntity(EntityModel model, EntityModel.Incarnation first, Listener listener) {
    this.model = model;
    this.incarnation = first;
    this.listener = listener;
  }

  @Override
  public String persistenceId() {
    return model.id;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder()
        .match(SnapshotOffer.class, offer -> snapshot = offer.metadata().sequenceNr())
        .match(String.class, event -> replayed.put(lastSequenceNr(), event))
        .match(RecoveryCompleted.class, done -> recovered())
        .build();
  }

  private void recovered() {
    submitted = lastSequenceNr();
    // After a restart, the reply may be to an earlier deletion, which covered less.
    deletingAllTo = isRestarted ? 0 : submitted;
    incarnation.recovered(snapshot, replayed, submitted);
    listener.reached(snapshot > 0 ? "recovered from a snapshot" : "recovered");
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Command.class, this::run)
        .match(DeleteMessagesSuccess.class, done -> deleted(done.toSequenceNr()))
        .match(SaveSnapshotSuccess.class, done -> saved(done.metadata().sequenceNr()))
        .matchAny(other -> {})
        .build();
  }

  private void run(Command command) {
    switch (command) {
      case Write write -> write(write);
      case Delete(int keep) -> {
        long upTo = keep == 0 ? submitted : Math.max(0, lastSequenceNr() - keep);
        model.mayBeDeletedTo = Math.max(model.mayBeDeletedTo, upTo);
        deleteMessages(keep == 0 ? Long.MAX_VALUE : upTo);
      }
      case TakeSnapshot(int bytes) -> saveSnapshot("s".repeat(bytes));
      case Restart any -> throw new InjectedFailure();
      case Stop any -> getContext().stop(getSelf());
    }
  }

  private void write(Write write) {
    var tags = new TreeSet<>(List.of(TAG, write.extraTag()));
    var callbacks = new TreeMap<String, LongConsumer>();
    write.events().forEach(event -> callbacks.put(event, incarnation.submitted(event)));
    var events = write.events().stream().map(event -> new Tagged(event, tags)).toList();
    submitted += events.size();
    if (write.isAtomic()) {
      persistAll(events, it -> callbacks.get((String) it.payload()).accept(lastSequenceNr()));
    } else {
      for (Tagged event : events) {
        persistAsync(event, it -> callbacks.get((String) it.payload()).accept(lastSequenceNr()));
      }
    }
  }

  private void deleted(long upTo) {
    model.deletedTo = Math.max(model.deletedTo, upTo == Long.MAX_VALUE ? deletingAllTo : upTo);
    listener.reached("deleted");
  }

  private void saved(long number) {
    model.newestSnapshot = Math.max(model.newestSnapshot, number);
    deleteSnapshots(SnapshotSelectionCriteria.create(number - 1, Long.MAX_VALUE));
  }

  @Override
  public void onPersistFailure(Throwable cause, Object event, long number) {
    listener.failed(incarnation, cause);
  }

  @Override
  public void onPersistRejected(Throwable cause, Object event, long number) {
    listener.reached("rejected");
  }

  @Override
  public void onRecoveryFailure(Throwable cause, Option<Object> event) {
    listener.failed(incarnation, cause);
  }

  @Override
  public void preRestart(Throwable cause, Option<Object> message) {
    incarnation.stopped();
    unstashAll();
  }

  @Override
  public void postRestart(Throwable cause) {
    isRestarted = true;
    incarnation = model.start();
    listener.restarted(incarnation);
  }

  @Override
  public void postStop() {
    incarnation.stopped();
    listener.stopped();
  }
}
