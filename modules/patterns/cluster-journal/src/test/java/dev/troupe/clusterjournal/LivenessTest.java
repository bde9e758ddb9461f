package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.journal.JournalFailureSetup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On a real node, because a simulated one exits when its journal fails. */
@Tag("slow")
@Timeout(120)
class LivenessTest {

  @Test
  void nodeWhoseRaftLogCannotBeWrittenIsNeitherLiveNorReady() throws Exception {
    var config = TckConfig.in("liveness");
    Files.writeString(Path.of(config.getString("troupe.journal.folder")), "not a folder");
    var stopped = new CompletableFuture<Throwable>();
    var hook =
        new JournalFailureSetup(
            cause -> {
              if (String.valueOf(cause.getMessage()).contains("no longer holds a replica")) {
                stopped.complete(cause);
              }
            });
    var setup = ActorSystemSetup.create(BootstrapSetup.create(config), hook);
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "liveness", setup);
    try {
      stopped.get();
      var admin = JournalAdmin.get(system);
      assertThat(admin.liveness().healthy()).isFalse();
      assertThat(admin.liveness().reason()).contains("Restart the node");
      assertThat(admin.readiness().toCompletableFuture().join()).isEqualTo(admin.liveness());
      assertThat(admin.status().toCompletableFuture().join().toleratedFailures()).isEqualTo(-1);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
