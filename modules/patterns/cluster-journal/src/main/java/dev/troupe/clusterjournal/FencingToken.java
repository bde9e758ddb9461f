package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.client.ActorClaim;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apiguardian.api.API;

/**
 * The fencing token of an event-sourced actor, for its effects outside the journal. Each recovery
 * of a persistence id gets a higher token than all earlier ones, on any node. A resource that
 * stores the highest token per id and rejects lower ones is safe from an actor that has been
 * replaced.
 *
 * <p>Tokens keep rising after a forced new cluster, a restore and, with {@code
 * troupe.tokens-follow-clock}, a rollback of the disks.
 *
 * <p>A token has up to 16 digits, so store it as {@code BIGINT}. A {@code DurableStateBehavior} has
 * none: its writes are checked by their revision.
 */
@API(status = API.Status.STABLE)
public final class FencingToken {

  private FencingToken() {}

  /**
   * Returns the token of the calling actor's latest recovery, a positive number. Call it in a
   * command handler, or on {@code RecoveryCompleted}. It sends no message.
   *
   * @throws IllegalStateException if the actor has not recovered this id from the cluster journal
   */
  public static long of(ActorContext<?> context, PersistenceId id) {
    return JournalRuntime.in(context.getSystem())
        .claims()
        .own(id.id(), Adapter.toClassic(context.getSelf()))
        .flatMap(ActorClaim::fencingToken)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "%s has no fencing token for %s. Request it after the recovery, in an event-sourced actor that uses troupe.cluster-journal"
                        .formatted(context.getSelf().path(), id.id())));
  }
}
