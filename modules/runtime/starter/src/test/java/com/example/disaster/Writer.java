package com.example.disaster;

import static java.time.Duration.ofSeconds;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;

/** Persists payloads, and never reads them again. */
final class Writer extends EventSourcedBehavior<Writer.Write, byte[], String> {

  record Write(byte[] payload, CompletableFuture<Void> done) {}

  Writer(String id) {
    super(
        PersistenceId.ofUniqueId(id),
        SupervisorStrategy.restartWithBackoff(ofSeconds(1), ofSeconds(1), 0));
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public Recovery recovery() {
    return Recovery.disabled();
  }

  @Override
  public CommandHandler<Write, byte[], String> commandHandler() {
    return (state, write) ->
        Effect().persist(write.payload()).thenRun(() -> write.done().complete(null));
  }

  @Override
  public EventHandler<String, byte[]> eventHandler() {
    return (state, event) -> state;
  }
}
