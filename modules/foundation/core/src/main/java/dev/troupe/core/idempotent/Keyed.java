package dev.troupe.core.idempotent;

import org.apache.pekko.actor.typed.ActorRef;

/**
 * A command that an {@link IdempotentReceiver} executes at most once.
 *
 * @param <R> the type of the reply. It is persisted, so it needs a serializer
 */
public interface Keyed<R> {

  /** Why a command was rejected. */
  enum Refusal {
    /** The command may have been executed before, but its reply is no longer available. */
    EXPIRED,
    /**
     * The command was not executed, because there are too many clients. Retry later with the same
     * key.
     */
    FULL,
    /** The key was used for a different command. */
    OTHER
  }

  /** Returns the idempotency key. It must be the same in every retry, even after a crash. */
  RequestKey key();

  /** Returns the reply address. It may differ between retries. */
  ActorRef<R> replyTo();

  /** Returns a copy with another reply address. */
  Keyed<R> withReplyTo(ActorRef<R> replyTo);

  /**
   * Returns the command's arguments without key and reply address, to detect a key that is reused
   * for a different command. The default is empty, which treats any such command as a duplicate. A
   * command that also implements {@link dev.troupe.core.Wire} must override this method.
   */
  default String content() {
    return "";
  }

  /** Returns the reply that reports a rejection in this protocol. */
  R refusal(Refusal why);
}
