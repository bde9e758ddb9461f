package dev.troupe.clusterjournal;

import dev.troupe.core.ask.Asks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;

/** One incarnation of a {@link Counting} actor, whose fencing token a test can read. */
final class TokenHolder {

  /** In the upper half of the slices. */
  static final String ID = Character.toString(900);

  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(5);

  private final OperatedJournal cluster;
  private final String node;
  private final CompletableFuture<ActorContext<Counting.Command>> context =
      new CompletableFuture<>();

  /** Starts the actor, and does not wait for its recovery. */
  TokenHolder(OperatedJournal cluster, String node) {
    this.cluster = cluster;
    this.node = node;
    Behavior<Counting.Command> actor =
        Behaviors.setup(
            own -> {
              context.complete(own);
              return new Counting(ID, false);
            });
    String name = "holder-" + cluster.sim.steps();
    cluster.sim.node(node).call("start", on -> on.systemActorOf(actor, name, Props.empty()));
    cluster.sim.eventually(REPLY_TIMEOUT, "the actor starts", context::isDone);
  }

  /** Waits for the recovery, and returns its token. */
  long token() {
    replies(Counting.Tell::new);
    return cluster.journal.await(
        node,
        on ->
            CompletableFuture.completedStage(
                FencingToken.of(context.join(), PersistenceId.ofUniqueId(ID))));
  }

  /** Returns whether the journal acknowledges another event. */
  boolean writes() {
    return replies(Counting.Next::new);
  }

  private boolean replies(Function<ActorRef<Long>, Counting.Command> request) {
    return cluster.journal.await(
        node,
        on ->
            Asks.get(on)
                .ask(context.join().getSelf(), request, REPLY_TIMEOUT)
                .handle((number, timeout) -> number != null));
  }
}
