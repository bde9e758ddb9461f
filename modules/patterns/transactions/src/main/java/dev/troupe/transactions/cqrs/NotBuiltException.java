package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.UnavailableException;
import java.util.List;

/** Thrown for a query on a view that is being built for the first time, or after a rollback. */
public final class NotBuiltException extends UnavailableException {

  NotBuiltException(String view, List<Generation> generations) {
    super(
        "the view %s is being built, %d events so far: ask again later"
            .formatted(view, generations.isEmpty() ? 0 : generations.getLast().events()));
  }
}
