package dev.troupe.transactions.calls;

import dev.troupe.core.extension.UnreadableData;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Names the unreadable data of steps and participants in the journal's status. */
@API(status = API.Status.INTERNAL)
public final class UnreadableSteps {
  private UnreadableSteps() {}

  /**
   * Reports a request on the node that could not read it, which need not be its saga's node.
   *
   * @param saga {@code DEFINITION:KEY/1}, with no definition for an action outside a saga
   */
  public static void report(ActorSystem<?> system, String saga, String action, String reason) {
    String definition = saga.split(":", 2)[0];
    String owner = definition.isEmpty() ? "a participant" : "the sagas '%s'".formatted(definition);
    UnreadableData.of(system).report("the data for '%s' of %s".formatted(action, owner), reason);
  }
}
