package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.Troupe;
import dev.troupe.pekko.ReplyAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The replies that a node awaits from sagas and participants. Thread-safe. */
final class Replies {
  static final PerSystem<Replies> INSTANCE = new PerSystem<>(Replies::new);

  private final ActorSystem<?> system;
  private final String prefix;
  private final Map<ReplyAddress<?>, CompletableFuture<?>> open = new LinkedHashMap<>();
  private boolean isTerminated;

  private Replies(ActorSystem<?> system) {
    this.system = system;
    this.prefix = Long.toHexString(Troupe.get(system).node().random("saga-replies").nextLong());
    // Pekko's scheduler drops the timeouts when it stops.
    system.getWhenTerminated().thenRun(() -> terminate().forEach(Replies::fail));
  }

  /**
   * Returns the first reply, on the default dispatcher, because the application's callbacks must
   * not run on the journal's.
   */
  <R> CompletionStage<R> await(Duration timeout, Consumer<ActorRef<R>> send) {
    return Callbacks.stage(
        () -> {
          var reply = new CompletableFuture<R>();
          var address = new ReplyAddress<R>(system, prefix, timeout);
          add(address, reply);
          address.onEnd(
              it ->
                  system
                      .executionContext()
                      .execute(
                          () -> {
                            remove(address);
                            it.ifPresentOrElse(reply::complete, () -> fail(reply));
                          }));
          send.accept(address.ref());
          return reply;
        });
  }

  private static void fail(CompletableFuture<?> reply) {
    reply.completeExceptionally(new TimeoutException("no reply"));
  }

  private synchronized void add(ReplyAddress<?> address, CompletableFuture<?> reply) {
    if (isTerminated) {
      throw new IllegalStateException("the actor system has terminated");
    }
    open.put(address, reply);
  }

  private synchronized void remove(ReplyAddress<?> address) {
    open.remove(address);
  }

  private synchronized List<CompletableFuture<?>> terminate() {
    isTerminated = true;
    return List.copyOf(open.values());
  }
}
