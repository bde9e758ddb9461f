package dev.troupe.benchmarks.store;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Peers;
import dev.troupe.node.NodeMain;
import dev.troupe.node.Roles;
import dev.troupe.replication.store.HealthFeed;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.time.version.VersionVector;
import java.util.Arrays;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A standard node with the additional role {@code writer}. When another node first becomes
 * unavailable, it writes the configured number of values at level one, and traces when all are
 * acknowledged.
 */
public final class WritingNode {

  static final String WRITES = "troupe.benchmark.writes";
  static final String BEGUN = "writes-begun";
  static final String DONE = "writes-done";
  static final int KEYS = 10_000;
  static final int IN_FLIGHT = 500;
  static final int VALUE_BYTES = 32;

  private final NodeContext node;
  private final int writes = Integer.getInteger(WRITES);
  private final Peers<Store.Command> stores;
  private final Bytes value = Bytes.of("x".repeat(VALUE_BYTES));
  private final VersionVector[] seen = new VersionVector[KEYS];
  private final ActorRef<Object> self;
  private int sent;
  private int answered;
  private int lost;

  public static void main(String[] arguments) {
    Roles.Starter writer = (node, spawner) -> spawner.spawn(create(node), "writer");
    NodeMain.run(arguments, Roles.standard().starting("writer", writer));
  }

  private static Behavior<Object> create(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var writer = new WritingNode(node, context.getSelf());
          context.spawn(
              HealthFeed.create(node, away -> context.getSelf().tell(away), back -> {}), "health");
          return Behaviors.receiveMessage(writer::receive);
        });
  }

  private WritingNode(NodeContext node, ActorRef<Object> self) {
    this.node = node;
    this.self = self;
    this.stores = node.discovery().peers(Store.KEY);
    Arrays.fill(seen, VersionVector.EMPTY);
  }

  private Behavior<Object> receive(Object message) {
    if (!(message instanceof Store.PutReply reply)) {
      if (sent == 0) {
        node.trace().emit(BEGUN, "away", message.toString());
        while (sent < Math.min(IN_FLIGHT, writes)) {
          write();
        }
      }
      return Behaviors.same();
    }
    if (reply instanceof Store.Written written) {
      int key = Integer.parseInt(written.key());
      seen[key] = seen[key].with(written.dot());
      answered++;
    } else { // sent to the replica just before its failure was detected
      lost++;
    }
    if (answered == writes) {
      node.trace().emit(DONE, "writes", writes, "lost", lost);
    } else if (sent - lost < writes) {
      write();
    }
    return Behaviors.same();
  }

  /** Cycles through the keys, so that a key's write completes before its next one is sent. */
  private void write() {
    int key = sent++ % KEYS;
    stores.tell(
        node.id(),
        new Store.Put(Integer.toString(key), value, seen[key], Level.ONE, self.narrow()));
  }
}
