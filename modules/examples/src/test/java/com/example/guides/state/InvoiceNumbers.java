package com.example.guides.state;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.KeyValues;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Issues numbers that are unique across all nodes. */
final class InvoiceNumbers {
  private final KeyValues<Long> counters;

  InvoiceNumbers(ActorSystem<?> system) {
    counters = CoordinationService.get(system).keys(Long.class);
  }

  CompletionStage<Long> next() {
    return counters.update("counters/invoice", last -> last.orElse(0L) + 1);
  }
}
