package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.FeatureLevel;

/**
 * A request to a group, implemented by a record. Unless it is a {@link Change} or {@link Awaited},
 * it is a linearizable read.
 *
 * @param <R> the type of the reply, also a record
 */
public interface Ask<R> {

  /** A request that changes the state. It is appended to the log and applied once. */
  interface Change<R> extends Ask<R> {

    /**
     * Returns the lowest {@link FeatureLevel} at which this change may be applied. Below it the
     * leader rejects the change, and the caller gets {@link Outcome.Refused}.
     */
    default int requiredFeatureLevel() {
      return FeatureLevel.INITIAL;
    }

    /** Returns how this change waits when its node has many changes pending. */
    default QueueClass queueClass() {
      return QueueClass.ORDINARY;
    }
  }

  /** The reply with which a state rejects any request. Nothing was changed. */
  record Refusal(String why) {}

  /** A query that waits until the state has a result for it. */
  interface Awaited<R> extends Ask<R> {

    /**
     * Returns the topic of this query. The query is evaluated again whenever a change {@linkplain
     * Step#touching touches} a topic that starts with this one.
     */
    String topic();
  }
}
