package dev.troupe.transactions.passivation;

import dev.troupe.core.Wire;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.journal.rows.WithRows;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apiguardian.api.API;

/** Stores each event of a batch as it is, and counts the bytes of its rows too. */
@API(status = API.Status.INTERNAL)
public final class RowsFormat<S> implements GroupCommit.Format<Wire, S> {
  private final Serialization serialization;
  private final List<Wire> events = new ArrayList<>();

  public RowsFormat(ActorContext<?> context) {
    this.serialization = SerializationExtension.get(context.getSystem());
  }

  @Override
  public int add(S state, Wire event) {
    append(event);
    return GroupCommit.size(serialization, WithRows.unwrap(event))
        + (event instanceof WithRows it ? it.changes().bytes() : 0);
  }

  /** Adds an event whose size is known. */
  public void append(Wire event) {
    events.add(event);
  }

  @Override
  public List<Wire> take() {
    var all = List.copyOf(events);
    events.clear();
    return all;
  }
}
