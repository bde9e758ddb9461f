package dev.troupe.clusterjournal.protocol;

import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/** Sends requests to groups by number. Requests are retried, so each must be idempotent. */
@API(status = API.Status.INTERNAL)
public interface GroupRequests {

  /** Allows a stale read. */
  long STALE = 0;

  /** Makes a read linearizable. */
  long LINEARIZABLE = Long.MAX_VALUE;

  /** Replicates a change, and fails if the group rejects it. */
  CompletionStage<Object> change(int group, Change change);

  /**
   * Runs a query.
   *
   * @param after the log index that it must see, {@link #STALE} or {@link #LINEARIZABLE}
   */
  CompletionStage<Object> read(int group, long after, Query query);
}
