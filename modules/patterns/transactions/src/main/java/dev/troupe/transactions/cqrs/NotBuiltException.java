package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.UnavailableException;
import java.util.List;

/** Thrown for a query on a view that is being built for the first time, or after a rollback. */
public final class NotBuiltException extends UnavailableException {

  /** A writer records its generation first, so an empty database is seldom the writer's. */
  private static final String UNSHARED =
      ". This node's database has no trace of it. If that lasts, another node writes it to another database: give all nodes the same one, or call startOnThisNode instead of start";

  NotBuiltException(String view, List<Generation> generations) {
    super(
        "the view %s is being built, %d events so far: ask again later%s"
            .formatted(
                view,
                generations.isEmpty() ? 0 : generations.getLast().events(),
                generations.isEmpty() ? UNSHARED : ""));
  }
}
