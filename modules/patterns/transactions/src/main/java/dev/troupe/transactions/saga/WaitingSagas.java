package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.passivation.ItemStore;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.passivation.Passivation.Item;
import dev.troupe.transactions.passivation.RowState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.pekko.serialization.Serialization;

/** The sagas of a shard as stored items. One that sleeps or waits for a signal is idle. */
record WaitingSagas(
    Serialization serialization,
    BiConsumer<SagaState, Input> machine,
    Waiters waiters,
    ShardClock clock,
    Optional<SagaHost> host,
    long ttlMillis)
    implements ItemStore.Items<SagaState> {

  /** The persisted event that brings a saga back into the heap, and its form in a page. */
  record Activated(Progress saga) implements Wire {}

  @Override
  public Pages pages(SagaState state) {
    return state.table().pages();
  }

  @Override
  public SequencedSet<String> idle(SagaState state) {
    return state.table().setbacks().waiting();
  }

  @Override
  public Item encode(SagaState state, String key) {
    Progress saga = state.table().find(RequestKey.of(key)).orElseThrow();
    return new Item(
        key, serialization.serialize(new Activated(saga)).get(), saga.wakesAt().toEpochMilli());
  }

  @Override
  public Activated activation(Item item) {
    var serializer = serialization.findSerializerFor(new Activated(null));
    return (Activated)
        serialization
            .deserialize(item.value(), serializer.identifier(), Activated.class.getName())
            .get();
  }

  /** Returns the sagas as a query reports them. */
  List<Progress> decode(SagaState state, List<Item> items) {
    var setbacks = state.table().setbacks();
    return items.stream()
        .map(
            it ->
                SagaFormat.isOfRow(it) ? SagaFormat.saga(it).orElseThrow() : activation(it).saga())
        .map(it -> state.awaitsDefinition(it) ? stranded(it) : setbacks.explained(it))
        .toList();
  }

  private static Progress stranded(Progress saga) {
    String note = Setback.noDefinition(saga.version()).reason();
    return saga.to(saga.status(), saga.turned(), note, saga.since());
  }

  @Override
  public boolean acceptsDue(SagaState state) {
    return state.isHalfEmpty() && host.filter(SagaHost::isPaused).isEmpty();
  }

  @Override
  public void activated(SagaState state, String key) {
    machine.accept(state, new Input.Activated(RequestKey.of(key)));
  }

  @Override
  public void passivating(SagaState state, String key) {
    machine.accept(state, new Input.Passivated(RequestKey.of(key)));
    waiters.notifyOf(state.table(), RequestKey.of(key)); // They ask again.
  }

  @Override
  public Instant now() {
    return clock.now();
  }

  @Override
  public long runningMillis() {
    return clock.running().toMillis();
  }

  @Override
  public RowState rows(SagaState state) {
    return state.table().rows();
  }

  @Override
  public boolean wantsRows(SagaState state) {
    return state.size() > 0 && host.orElseThrow().partitions().allowsRows();
  }

  @Override
  public Item encodeIdle(SagaState state, String key) {
    return SagaFormat.item(state.table().find(RequestKey.of(key)).orElseThrow());
  }

  @Override
  public Item fromPage(Item item) {
    return SagaFormat.item(activation(item).saga());
  }

  @Override
  public Stream<String> finished(SagaState state) {
    return Stream.concat(
        state.table().outcomes().all().keySet().stream(), state.table().endedKeys().stream());
  }

  @Override
  public boolean hasManyFinished(SagaState state) {
    return state.table().hasManyFinished();
  }

  /** Of a saga with very many large results, only the outcome is kept. */
  @Override
  public Optional<Item> encodeFinished(SagaState state, String key) {
    return state
        .table()
        .find(RequestKey.of(key))
        .filter(it -> it.status().ended())
        .map(
            saga ->
                Optional.of(SagaFormat.item(saga))
                    .filter(Item::fits)
                    .orElseGet(() -> SagaFormat.item(key, FinishedSagas.outcomeOf(saga))))
        .or(
            () ->
                Optional.ofNullable(state.table().outcomes().all().get(key))
                    .map(it -> SagaFormat.item(key, it)));
  }
}
