package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.passivation.RowsFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apiguardian.api.API;

/** The persisted event that holds consecutive events of a shard's sagas, from feature level 4. */
@API(status = API.Status.INTERNAL)
@SuppressWarnings("ArrayRecordComponent") // The bytes are never modified or compared.
public record EventBatch(byte[] events) implements Wire {
  /**
   * Returns the events that a stored event of a shard stands for. Their requests may lack the
   * saga's data.
   */
  public static List<Saga.Event> unpack(Object stored) {
    var all = new ArrayList<Saga.Event>();
    if (stored instanceof EventBatch it) {
      it.forEach(saga -> Facts.NONE, all::add);
    } else if (stored instanceof Saga.Event it) {
      all.add(it);
    }
    return all;
  }

  /**
   * Reads each event only after the action has run for the one before, which may have started its
   * saga.
   */
  void forEach(Function<RequestKey, Facts> dataOf, Consumer<Saga.Event> action) {
    for (var from = new CompactReader(events); from.hasMore(); ) {
      action.accept(EventFormat.read(from, dataOf));
    }
  }

  /** Encodes each event once, as it is decided. */
  static final class Format implements GroupCommit.Format<Wire, SagaState> {
    private final RowsFormat<SagaState> stored;
    private Optional<CompactWriter> open = Optional.empty();

    Format(ActorContext<?> context) {
      this.stored = new RowsFormat<>(context);
    }

    @Override
    public int add(SagaState state, Wire event) {
      // Version 0.4 cannot read a batch, and so cannot misread an event that changes steps.
      if (!(event instanceof Saga.Event it)
          || !(state.table().rows().inUse() || Progress.changesSteps(it))) {
        close();
        return stored.add(state, event);
      }
      CompactWriter to = open.orElseGet(CompactWriter::new);
      int before = to.size();
      EventFormat.write(it, to, state.table()::dataOf);
      open = Optional.of(to);
      return to.size() - before;
    }

    @Override
    public List<Wire> take() {
      close();
      return stored.take();
    }

    private void close() {
      open.ifPresent(it -> stored.append(new EventBatch(it.toArray())));
      open = Optional.empty();
    }
  }
}
