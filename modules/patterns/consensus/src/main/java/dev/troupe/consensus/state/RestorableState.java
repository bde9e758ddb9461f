package dev.troupe.consensus.state;

import org.apiguardian.api.API;

/** A state that is in the cluster journal's backups, and has tokens or leases. */
@API(status = API.Status.INTERNAL)
public interface RestorableState<S extends ReplicatedState<S>> extends ReplicatedState<S> {

  /** Ends the leases, and continues all tokens after this one. The step's reply is ignored. */
  Step<S> afterRestore(long firstToken, long time);

  /** Skips this many tokens and ids. The leases stay, because their holders may still run. */
  S skipTokens(long count);

  /** Returns whether a restore would overwrite data of the application. */
  boolean hasApplicationData();
}
