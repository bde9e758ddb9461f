package dev.troupe.transactions.saga;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.runner.Pause;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * An actor of the application that performs the steps of orchestrated or choreographed sagas. Its
 * requests leave Troupe here, as all other calls do in a {@code Runner}.
 */
@API(status = API.Status.INTERNAL)
public final class ExternalParticipant {
  private final Peers<Participant.Perform> actors;
  private final Pause pause;

  public ExternalParticipant(ActorSystem<?> system, NodeContext node, String name) {
    this.actors = node.discovery().peers(Participant.key(name));
    this.pause = Pause.of(system);
  }

  /** Returns whether requests are dropped, because this is a restored copy. */
  public boolean isPaused() {
    return pause.isOn(Pause.Reason.COPY);
  }

  /** Sends a request at most once. The caller resends it until it has a reply. */
  public void tell(NodeId node, Participant.Perform request) {
    if (!isPaused()) {
      actors.tell(node, request);
    }
  }
}
