package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.simulation.Simulation;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.ArrayList;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DiskUseTest {
  private static final int VALUE_BYTES = 4_000;
  private static final int WRITES = 150;

  private final StoreSettings settings =
      Settings.store(
          "nodes = [n1], replication-factor = 1, partitions = 1, max-value-bytes = 4000, max-sibling-bytes = 6000");

  @Test
  @Tag("slow")
  void overwrittenValuesLeaveTheDiskLongBeforeTheSnapshotInterval() {
    var replies = new ArrayList<Store.PutReply>();
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.journal { segment-size = 16KiB, checkpoint-interval = 16KiB }")
            .node(
                "n1",
                node ->
                    Behaviors.<Store.PutReply>setup(
                        context -> {
                          var store =
                              context.spawn(
                                  StoreKeeper.create(node, settings, Hinting.none()), "store");
                          var first = put(VersionVector.EMPTY, context.getSelf());
                          context.scheduleOnce(Duration.ofSeconds(1), store, first);
                          return Behaviors.receiveMessage(
                              reply -> {
                                replies.add(reply);
                                if (reply instanceof Store.Written written
                                    && replies.size() < WRITES) {
                                  store.tell(
                                      put(
                                          VersionVector.EMPTY.with(written.dot()),
                                          context.getSelf()));
                                }
                                return Behaviors.same();
                              });
                        }))
            .start()) {
      sim.runFor(Duration.ofSeconds(10));

      assertThat(replies).hasSize(WRITES).allMatch(Store.Written.class::isInstance);
      sim.awaitDiskUseWithin(Duration.ofSeconds(10), node -> VALUE_BYTES * WRITES / 4);
    }
  }

  private static Store.Command put(VersionVector context, ActorRef<Store.PutReply> replyTo) {
    return new Store.Put("key", Bytes.of("x".repeat(VALUE_BYTES)), context, Level.ONE, replyTo);
  }
}
