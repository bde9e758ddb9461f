package dev.troupe.transactions.saga;

import org.apache.pekko.persistence.typed.SnapshotAdapter;

/** Converts between a shard's state and its snapshot. */
final class SagaSnapshots implements SnapshotAdapter<SagaState> {

  private final SagaSettings settings;
  private final Definitions definitions;
  private final String client;

  SagaSnapshots(SagaSettings settings, Definitions definitions, String client) {
    this.settings = settings;
    this.definitions = definitions;
    this.client = client;
  }

  SagaState empty() {
    return new SagaState(settings, definitions, client);
  }

  @Override
  public Object toJournal(SagaState state) {
    return state.snapshot();
  }

  @Override
  public SagaState fromJournal(Object snapshot) {
    return SagaState.restore(settings, definitions, client, (SagaSnapshot) snapshot);
  }
}
