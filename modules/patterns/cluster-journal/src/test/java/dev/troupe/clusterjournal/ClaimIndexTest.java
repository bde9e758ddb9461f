package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.client.ActorClaim;
import dev.troupe.clusterjournal.client.Claims;
import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A read may rely on a claim only in the group that has granted it. */
@Tag("slow")
class ClaimIndexTest {

  @Test
  void claimWithoutAnIndexRequiresALinearizableRead() {
    var kit = ActorTestKit.create();
    try {
      var actor = Adapter.toClassic(kit.createTestProbe().ref());
      var withdrawn = new Claimed(0, Found.NONE, 0, 0);
      var granted = new Claimed(2, new Found(new Snapshot(0, 0), 0), 7, 0);
      var claims =
          new Claims(
              kit.system(),
              (id, isWithdrawn) ->
                  CompletableFuture.completedStage(
                      new ActorClaim.Grant(1, 0, id.equals("withdrawn") ? withdrawn : granted)));

      claims.beforeEvents("withdrawn", actor);
      claims.beforeEvents("granted", actor);
      assertThat(claims.index("withdrawn", 0)).isEmpty();
      assertThat(claims.index("granted", 0)).hasValue(7);
      assertThat(claims.index("granted", 1)).as("in a group that it has moved to").isEmpty();
    } finally {
      kit.shutdownTestKit();
    }
  }
}
