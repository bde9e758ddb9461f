package dev.troupe.benchmarks.load;

import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An event-sourced entity whose state is the number of its events. */
public abstract class CountingEntity<C, E> extends EventSourcedBehavior<C, E, Integer> {

  protected CountingEntity(PersistenceId id) {
    super(id);
  }

  @Override
  public final Integer emptyState() {
    return 0;
  }

  @Override
  public final EventHandler<Integer, E> eventHandler() {
    return (count, event) -> count + 1;
  }
}
