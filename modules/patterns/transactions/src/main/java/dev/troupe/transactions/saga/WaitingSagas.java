package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.passivation.Passivation;
import dev.troupe.transactions.passivation.Passivation.Item;
import java.time.Instant;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Supplier;
import org.apache.pekko.serialization.Serialization;

/** The sagas of a shard that sleep or wait for a signal, as items to passivate. */
record WaitingSagas(Serialization serialization, SagaEffects effects, Supplier<Instant> clock)
    implements Passivation.Items<SagaState> {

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
    return items.stream().map(it -> setbacks.explained(activation(it).saga())).toList();
  }

  @Override
  public boolean acceptsDue(SagaState state) {
    return state.isHalfEmpty();
  }

  @Override
  public void activated(SagaState state, String key) {
    effects.resend(state, RequestKey.of(key), now());
  }

  @Override
  public void passivating(SagaState state, String key) {
    effects.release(state, RequestKey.of(key));
  }

  @Override
  public Instant now() {
    return clock.get();
  }
}
