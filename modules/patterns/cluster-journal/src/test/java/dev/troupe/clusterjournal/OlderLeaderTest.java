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

/** During a rolling upgrade, the leader may run an older build. */
@Tag("slow")
class OlderLeaderTest {

  @Test
  void claimWithoutAnIndexRequiresALinearizableRead() {
    var kit = ActorTestKit.create();
    try {
      var actor = Adapter.toClassic(kit.createTestProbe().ref());
      var older = new Claimed(2, null, 0, 0);
      var newer = new Claimed(2, new Found(new Snapshot(0, 0), 0), 7, 0);
      var claims =
          new Claims(
              kit.system(),
              (id, isWithdrawn) ->
                  CompletableFuture.completedStage(
                      new ActorClaim.Grant(1, 0, id.equals("older") ? older : newer)));

      claims.beforeEvents("older", actor);
      claims.beforeEvents("newer", actor);
      assertThat(claims.index("older", 0)).isEmpty();
      assertThat(claims.index("newer", 0)).hasValue(7);
      assertThat(claims.index("newer", 1)).as("in a group that it has moved to").isEmpty();
    } finally {
      kit.shutdownTestKit();
    }
  }
}
