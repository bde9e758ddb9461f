package dev.troupe.transactions.outbox;

import dev.troupe.resilience.deadline.Deadline;
import java.util.concurrent.CompletionStage;

/**
 * A sink whose requests have changed since version 0.2. A receiver recognises a duplicate only if
 * it is sent as before.
 *
 * @param former for the messages of events from before the outbox was upgraded
 */
record UpgradeAwareSink(Sink current, Sink former) implements Sink {

  @Override
  public CompletionStage<Receipt> send(Message message, Deadline deadline) {
    return current.send(message, deadline);
  }
}
