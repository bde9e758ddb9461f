package dev.troupe.starter;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.event.Logging;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node on real Artery keeps running while a peer refuses its connections. */
@Tag("slow")
class DeadPeerTest {
  /** By default, Artery terminates the system after five within five seconds. */
  private static final int RESTARTS = 10;

  /**
   * The repeated handshakes stand in for the load on an established association. The longer window
   * makes the result independent of timing.
   */
  private static final Config SETTINGS =
      ConfigFactory.parseString(
              """
              pekko.actor.provider = remote
              pekko.actor.typed.library-extensions = []
              pekko.remote.artery { canonical.port = 0, advanced.handshake-retry-interval = 20ms }
              pekko.remote.artery.advanced.outbound-restart-timeout = 1m
              """)
          .withFallback(ConfigFactory.load("troupe.conf").withOnlyPath("pekko.remote"));

  @Test
  void nodeSurvivesRepeatedFailuresOfBothConnections() throws IOException, InterruptedException {
    var system = (ExtendedActorSystem) ActorSystem.create("survivor", SETTINGS);
    try (var refusing = new Socket()) {
      refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      CountDownLatch restarts = countRestarts(system);
      for (String path : List.of("user/orders", "system/troupe-raft-orders")) {
        String address =
            "pekko://survivor@127.0.0.1:%d/%s".formatted(refusing.getLocalPort(), path);
        ActorRef peer = system.provider().resolveActorRef(address);
        system
            .scheduler()
            .scheduleWithFixedDelay(
                Duration.ZERO,
                Duration.ofMillis(20),
                peer,
                "request",
                system.dispatcher(),
                ActorRef.noSender());
      }

      boolean keptRetrying = restarts.await(1, TimeUnit.MINUTES);

      assertThat(CoordinatedShutdown.get(system).getShutdownReason()).isEmpty();
      assertThat(keptRetrying).isTrue();
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  /** Each run of a stream logs its first failure. */
  private static CountDownLatch countRestarts(ActorSystem system) {
    var restarts = new CountDownLatch(RESTARTS);
    var listener =
        Adapter.spawnAnonymous(
            system,
            Behaviors.<Logging.LogEvent>receiveMessage(
                it -> {
                  if (String.valueOf(it.message()).contains("message stream] Upstream failed")) {
                    restarts.countDown();
                  }
                  return Behaviors.same();
                }));
    system.getEventStream().subscribe(Adapter.toClassic(listener), Logging.LogEvent.class);
    return restarts;
  }
}
