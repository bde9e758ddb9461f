package dev.troupe.replication.hints;

import dev.troupe.core.Wire;
import dev.troupe.replication.hints.Hints.HintsKept;
import dev.troupe.replication.hints.Hints.PageErased;
import dev.troupe.replication.hints.Hints.PageEvent;
import java.util.List;
import org.apiguardian.api.API;

/** The hints of one page. They are persisted as events; earlier versions also took snapshots. */
@API(status = API.Status.INTERNAL)
public record PageContent(List<Hint> hints) implements Wire {

  PageContent apply(PageEvent event) {
    switch (event) {
      case HintsKept(var more) -> hints.addAll(more);
      case PageErased erased -> hints.clear();
    }
    return this;
  }
}
