package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Letter;
import java.util.List;
import org.apiguardian.api.API;

/** Observes each step of a member, for traces and tests. It must not change the state. */
@API(status = API.Status.INTERNAL)
public interface Observer {

  /** Ignores all steps. */
  Observer NONE = new Observer() {};

  /** Called before a message from another member is handled. */
  default void received(Letter letter) {}

  /**
   * Called after each step of the protocol state.
   *
   * @param effects the effects of the step, which have not run yet
   */
  default void stepped(ReplicatedLogState protocol, List<Effect> effects) {}
}
