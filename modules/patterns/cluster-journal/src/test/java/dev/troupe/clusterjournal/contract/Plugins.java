package dev.troupe.clusterjournal.contract;

import dev.troupe.journal.tools.JournalMigration;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;

/** The plugin ids of one implementation of Pekko Persistence. */
record Plugins(String journal, String snapshots, String queries, String states) {

  static final Plugins JDBC =
      new Plugins(
          "jdbc-journal", "jdbc-snapshot-store", "jdbc-read-journal", "jdbc-durable-state-store");

  static final Plugins EMBEDDED =
      new Plugins(
          "troupe.journal",
          "troupe.snapshot-store",
          "troupe.read-journal",
          "troupe.durable-state-store");

  static final Plugins CLUSTER =
      new Plugins(
          "troupe.cluster-journal",
          "troupe.cluster-snapshot-store",
          "troupe.cluster-read-journal",
          "troupe.cluster-state-store");

  static final Plugins SIMULATED =
      new Plugins(
          "simulated-database.journal",
          "simulated-database.snapshot-store",
          "simulated-database.queries",
          "simulated-database.state");

  boolean isReference() {
    return equals(JDBC);
  }

  /** Whether a deletion or a snapshot races with later requests, as over a connection pool. */
  boolean reordersRequests() {
    return equals(JDBC) || equals(SIMULATED);
  }

  /** Returns the plugins with which an actor can recover while another one writes. */
  Plugins forInspection() {
    return equals(CLUSTER)
        ? new Plugins(journal + "-read-only", snapshots + "-read-only", queries, states)
        : this;
  }

  JournalMigration.Plugins forMigration() {
    return new JournalMigration.Plugins(journal, snapshots);
  }

  <Q extends ReadJournal> Q query(Class<Q> type, ActorSystem system) {
    return PersistenceQuery.get(system).getReadJournalFor(type, queries);
  }

  @SuppressWarnings("unchecked") // Pekko's registry takes a raw class
  DurableStateUpdateStore<Object> stateStore(ActorSystem system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateUpdateStore.class, states);
  }
}
