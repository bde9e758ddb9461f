package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.ProtocolKey;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The protocol between a saga and its participants: services that perform actions and, usually,
 * compensating actions.
 *
 * <p><b>A participant must follow four rules.</b>
 *
 * <ol>
 *   <li><b>Deduplicate by key.</b> A request with a known {@link RequestKey} gets the first reply
 *       and changes nothing, even after a crash. So persist the effect, the key and the reply in
 *       one event, with {@link dev.troupe.core.idempotent.Sessions}. A refusal is stored like any
 *       other reply.
 *   <li><b>Deduplicate by step.</b> A compensation has a new key, and so can a request that an
 *       operator retries after a refusal or an expired reply. So record the outcome of each {@code
 *       (saga, step)} in the business data, which does not expire with the sessions. Reply {@link
 *       Done} to an action that is already performed, or a compensation that is already made.
 *       Decide a refused request again.
 *   <li><b>Accept a compensation before its action.</b> A step with an unknown outcome is
 *       compensated as if it had been performed, so the action may be missing or still in flight.
 *       Reply {@link Done}, and keep a tombstone for that {@code (saga, step)}. If the action
 *       arrives later, reply {@link Refused}.
 *   <li><b>Do not reply if the outcome is unknown.</b> {@link Refused} and {@link Overloaded}
 *       assert that nothing was done.
 * </ol>
 *
 * <p>An actor with its own protocol takes part by announcing a message adapter for {@link Perform}
 * under {@link #key}.
 */
public final class Participant {

  private Participant() {}

  /**
   * Returns the discovery key of a participant.
   *
   * @param name the name that the steps of a definition use, for example {@code payments}
   */
  public static ProtocolKey<Perform> key(String name) {
    return new ProtocolKey<>("participant-" + name, Perform.class);
  }

  /**
   * Requests an action or a compensation.
   *
   * @param key the same in every retry of this request, across crashes
   * @param saga the saga's id
   * @param step the step's name, unique within the saga; a compensation has the name of its step
   * @param what the action, for example {@code charge} or {@code refund}
   * @param facts the request's data, the same in every retry
   */
  public record Perform(
      RequestKey key, String saga, String step, String what, Facts facts, ActorRef<Reply> replyTo)
      implements Wire {}

  /** The reply to the request with this key. */
  public sealed interface Reply extends Wire {
    RequestKey key();
  }

  /**
   * The action was durably performed. A duplicate request gets the same reply.
   *
   * @param results data for later steps and for the compensation
   */
  public record Done(RequestKey key, Facts results) implements Reply {
    public Done {
      results = results == null ? Facts.NONE : results;
    }
  }

  /**
   * A final refusal: the request had no effect, and never will under this key.
   *
   * @param reason for people to read
   */
  public record Refused(RequestKey key, String reason) implements Reply {
    public Refused {
      reason = Saga.cut(reason);
    }
  }

  /** The cached reply has expired. The request had no effect now, but may have had one earlier. */
  public record Expired(RequestKey key) implements Reply {}

  /** The request had no effect, and can be retried later under the same key. */
  public record Overloaded(RequestKey key) implements Reply {}
}
