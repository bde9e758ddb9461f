package dev.troupe.simulation.database;

import dev.troupe.simulation.database.SimulatedDatabase.Saved;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.serialization.Snapshot;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apiguardian.api.API;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;

/** The snapshot store plugin of the simulated database. */
@API(status = API.Status.INTERNAL)
public final class DatabaseSnapshots extends SnapshotStore {

  private final Serialization serialization = SerializationExtension.get(context().system());
  private final SimulatedDatabase database = DatabaseSetup.of(context().system());

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    return database
        .ask(
            "select snapshot",
            () -> Optional.ofNullable(selected(persistenceId, criteria).lastEntry()))
        .map(found -> found.map(newest -> snapshot(persistenceId, newest)), context().dispatcher());
  }

  private SelectedSnapshot snapshot(String persistenceId, Map.Entry<Long, Saved> found) {
    Saved saved = found.getValue();
    var metadata = new SnapshotMetadata(persistenceId, found.getKey(), saved.at());
    return SelectedSnapshot.create(
        saved.metadata().map(this::decode).map(metadata::withMetadata).orElse(metadata),
        decode(saved.snapshot()));
  }

  private byte[] encode(Object value) {
    return serialization.serialize(new Snapshot(value)).get();
  }

  private Object decode(byte[] bytes) {
    return serialization.deserialize(bytes, Snapshot.class).get().data();
  }

  private TreeMap<Long, Saved> selected(String id, SnapshotSelectionCriteria criteria) {
    var selected = new TreeMap<>(database.snapshots(id));
    selected
        .entrySet()
        .removeIf(
            it -> !criteria.matches(new SnapshotMetadata(id, it.getKey(), it.getValue().at())));
    return selected;
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
    var saved =
        new Saved(
            metadata.timestamp(),
            encode(snapshot),
            OptionConverters.toJava(metadata.metadata()).map(this::encode));
    return database.update(
        "save snapshot",
        () -> database.snapshots(metadata.persistenceId()).put(metadata.sequenceNr(), saved));
  }

  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    return database.update(
        "delete snapshot",
        () -> database.snapshots(metadata.persistenceId()).remove(metadata.sequenceNr()));
  }

  @Override
  public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
    return database.update(
        "delete snapshots",
        () -> selected(id, criteria).keySet().forEach(database.snapshots(id)::remove));
  }
}
