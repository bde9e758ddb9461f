package dev.troupe.transactions.outbox;

import dev.troupe.core.Wire;

/** A receiver's reply to a message. */
public sealed interface Receipt extends Wire {

  /** The receiver has durably accepted the message, now or earlier. */
  record Taken() implements Receipt {}

  /** The receiver will never accept this message, which becomes a dead letter. */
  record Refused(String why) implements Receipt {}
}
