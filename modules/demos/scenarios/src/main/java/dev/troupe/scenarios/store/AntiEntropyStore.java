package dev.troupe.scenarios.store;

import dev.troupe.core.node.NodeContext;
import dev.troupe.node.StoreRole;
import dev.troupe.replication.antientropy.AntiEntropy;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.partition.Directory;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A store without hints whose replicas run anti-entropy. */
final class AntiEntropyStore {

  /** Creates the anti-entropy actor. */
  interface Start {
    Behavior<AntiEntropy.Command> create(
        NodeContext node, Directory directory, AntiEntropySettings settings, Duration timeout);
  }

  private AntiEntropyStore() {}

  static StoreRole role(Start start) {
    return new StoreRole(
        parts ->
            Behaviors.setup(
                context -> {
                  var directory = parts.sharing().directory();
                  var timeout = parts.settings().patience();
                  context.watch(
                      context.spawn(
                          start.create(parts.node(), directory, parts.antiEntropy(), timeout),
                          "anti-entropy"));
                  return StoreWithoutHints.create(parts);
                }));
  }
}
