package dev.troupe.simulation.journal;

import dev.troupe.simulation.journal.Entity.Retention;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.journal.Tagged;
import scala.Option;

/** One incarnation of an entity: recovers, writes its events, applies its retention and stops. */
final class EntitySession extends AbstractPersistentActor {

  private static final int SNAPSHOT_EVERY = 6;

  private final Workload workload;
  private final Entity entity;
  private final List<String> events;
  private final SortedMap<Long, String> recovered = new TreeMap<>();
  private long snapshot;

  EntitySession(Workload workload, Entity entity, List<String> events) {
    this.workload = workload;
    this.entity = entity;
    this.events = events;
  }

  @Override
  public String persistenceId() {
    return entity.id;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder()
        .match(SnapshotOffer.class, this::restore)
        .match(String.class, event -> recovered.put(lastSequenceNr(), event))
        .match(RecoveryCompleted.class, done -> write())
        .build();
  }

  private void restore(SnapshotOffer offer) {
    snapshot = offer.metadata().sequenceNr();
    if (!offer.snapshot().equals(state(snapshot))) {
      workload.violation("an entity recovered a snapshot that it did not save", entity.id);
    }
  }

  private String state(long sequenceNr) {
    return entity.id.chars().sum() + "@" + sequenceNr;
  }

  private void write() {
    entity
        .check(snapshot, recovered, lastSequenceNr())
        .ifPresent(problem -> workload.violation("an entity " + problem, entity.id));
    workload.recovered(entity);
    long last = lastSequenceNr() + events.size();
    List<Tagged> tagged = new ArrayList<>();
    for (String event : events) {
      entity.attempt(lastSequenceNr() + tagged.size() + 1, event);
      tagged.add(new Tagged(event, new TreeSet<>(List.of(entity.tag))));
    }
    if (tagged.isEmpty()) {
      stop();
      return;
    }
    persistAll(
        tagged,
        event -> {
          workload.acknowledged(entity, lastSequenceNr(), (String) event.payload());
          if (lastSequenceNr() == last) {
            applyRetention();
          }
        });
  }

  private void applyRetention() {
    if (entity.retention == Retention.DELETE_ALL) {
      delete(lastSequenceNr());
    } else if (entity.retention == Retention.SNAPSHOTS
        && lastSequenceNr() >= snapshot + SNAPSHOT_EVERY) {
      saveSnapshot(state(lastSequenceNr()));
    } else {
      stop();
    }
  }

  private void delete(long to) {
    entity.deletionRequested = Math.max(entity.deletionRequested, to);
    deleteMessages(to);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(
            SaveSnapshotSuccess.class,
            saved -> {
              deleteSnapshots(SnapshotSelectionCriteria.create(snapshot - 1, Long.MAX_VALUE));
              delete(snapshot);
            })
        .match(
            DeleteMessagesSuccess.class,
            deleted -> {
              entity.deletionAcknowledged = deleted.toSequenceNr();
              stop();
            })
        .match(SaveSnapshotFailure.class, failed -> stop())
        .match(DeleteMessagesFailure.class, failed -> stop())
        .matchAny(snapshotsDeleted -> {})
        .build();
  }

  @Override
  public void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    workload.failed(cause);
    stop();
  }

  @Override
  public void onPersistFailure(Throwable cause, Object event, long sequenceNr) {
    workload.failed(cause);
  }

  @Override
  public void onRecoveryFailure(Throwable cause, Option<Object> event) {
    workload.failed(cause);
  }

  private void stop() {
    getContext().stop(getSelf());
  }

  @Override
  public void postStop() throws Exception {
    entity.isBusy = false;
    super.postStop();
  }
}
