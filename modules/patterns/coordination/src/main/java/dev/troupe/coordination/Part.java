package dev.troupe.coordination;

import dev.troupe.consensus.state.ReplicatedState;
import dev.troupe.consensus.state.Step;
import org.apiguardian.api.API;

/**
 * The part of the replicated state that belongs to one pattern.
 *
 * @param <P> the implementing type
 */
@API(status = API.Status.INTERNAL)
public interface Part<P extends Part<P>> extends ReplicatedState<P> {

  /** Releases everything that is attached to a lease that has ended. The reply is ignored. */
  Step<P> leaseEnded(long lease, long moment);

  /** Returns the number of entries that count towards {@code max-entries}. */
  int size();

  /** Returns the estimated heap use, which counts towards {@code max-bytes}. */
  long bytes();

  /** Returns this part with {@link #bytes} computed from its content, for older snapshots. */
  P recounted();
}
