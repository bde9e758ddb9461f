package dev.troupe.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.KeyValues;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real members on {@code troupe.conf}, which differ in their ports. */
@Tag("cluster")
@Timeout(180)
class DuplicateNameTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final ProtocolKey<String> GREETER = new ProtocolKey<>("greeter", String.class);

  private final List<ActorSystem<Void>> systems = new ArrayList<>();
  @TempDir private Path folder;
  private int seedPort;

  @AfterEach
  void stop() {
    systems.forEach(ActorSystem::terminate);
    systems.forEach(it -> it.getWhenTerminated().toCompletableFuture().join());
  }

  /** An existing cluster adds the include, and each member becomes the only voter of a journal. */
  @Test
  void secondMemberWithTheDefaultNameExitsWithoutServingDataOfItsOwn() throws Exception {
    var first = start("");
    keys(first).put("price", "9").toCompletableFuture().get(60, SECONDS);

    var second = start("");
    var read =
        keys(second).get("price").thenApply(KeyValues.Versioned::value).toCompletableFuture();
    LoggingTestKit.error(first.address() + " already has the node name '127.0.0.1'")
        .withMessageRegex(".*its own troupe.node-name.*")
        .expect(
            first,
            () -> second.getWhenTerminated().toCompletableFuture().orTimeout(60, SECONDS).join());

    assertThat(read.exceptionally(failed -> Optional.of("9")).getNow(Optional.of("9")))
        .as("the second member's read, if it was answered")
        .contains("9");
    assertThat(keys(first).get("price").toCompletableFuture().get(60, SECONDS).value())
        .contains("9");
    assertThat(CoordinatedShutdown.get(first).getShutdownReason()).isEmpty();
  }

  /** As with Cluster Bootstrap. A second node with the default name would be its own only voter. */
  @Test
  void nodeWithTheDefaultNameThatJoinsByCodeServesOnlyOnceItIsAMember() throws Exception {
    var node =
        start(
            """
            pekko.remote.artery.canonical.hostname = localhost
            pekko.cluster.seed-nodes = []
            troupe.cluster.formation = off
            """);
    var early = keys(node).put("price", "9").toCompletableFuture();
    assertThatThrownBy(() -> early.get(60, SECONDS)).hasCauseInstanceOf(TroupeException.class);

    Cluster.get(node).join(node.address());

    assertThat(keys(node).put("price", "9")).succeedsWithin(TIMEOUT);
  }

  @Test
  void secondMemberWithTheNameOfAClientExits() throws Exception {
    start(named("voter"));
    var older = startGreeter();

    var newer = start(named("client"));
    announceGreeter(newer);
    newer.getWhenTerminated().toCompletableFuture().get(60, SECONDS);

    assertThat(CoordinatedShutdown.get(older).getShutdownReason()).isEmpty();
  }

  /** The resolver waits 20 s, so the new member overlaps with the previous one's registrations. */
  @Test
  void nodeThatRestartsAtAnotherAddressKeepsRunning() throws Exception {
    var voter = start(named("voter"));
    var crashed = startGreeter();
    var provider = ((ExtendedActorSystem) crashed.classicSystem()).provider();
    ((RemoteActorRefProvider) provider).transport().shutdown();

    var restarted = start(named("client"));
    ActorRef<String> greeter = announceGreeter(restarted);
    var probe = TestProbe.create(voter);
    probe.awaitAssert(
        TIMEOUT, () -> assertThat(Cluster.get(voter).state().getUnreachable()).hasSize(1));
    Cluster.get(voter).down(crashed.address());
    probe.awaitAssert(
        TIMEOUT, () -> assertThat(Cluster.get(restarted).state().getMembers()).hasSize(2));

    assertThat(CoordinatedShutdown.get(restarted).getShutdownReason()).isEmpty();
    assertThat(greeterOfClient(voter).map(it -> it.path().uid())).contains(greeter.path().uid());
  }

  private ActorSystem<Void> startGreeter() throws IOException {
    var client = start(named("client"));
    announceGreeter(client);
    var probe = TestProbe.create(client);
    probe.awaitAssert(TIMEOUT, () -> assertThat(greeterOfClient(systems.getFirst())).isPresent());
    probe.awaitAssert(
        TIMEOUT, () -> assertThat(Cluster.get(client).selfMember().status()).hasToString("Up"));
    return client;
  }

  private static ActorRef<String> announceGreeter(ActorSystem<?> system) {
    ActorRef<String> greeter = TestProbe.<String>create(system).getRef();
    Troupe.get(system).node().discovery().announce(GREETER, greeter);
    return greeter;
  }

  private static Optional<ActorRef<String>> greeterOfClient(ActorSystem<?> system) {
    return Troupe.get(system).node().discovery().peers(GREETER).find(new NodeId("client"));
  }

  private static String named(String name) {
    return "troupe { node-name = %s, voters = [voter] }".formatted(name);
  }

  private static KeyValues<String> keys(ActorSystem<?> system) {
    return CoordinationService.get(system).keys(String.class);
  }

  private ActorSystem<Void> start(String settings) throws IOException {
    int port;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    seedPort = systems.isEmpty() ? port : seedPort;
    String all =
        """
        include required(classpath("troupe.conf"))
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        pekko.cluster.seed-nodes = ["pekko://shop@127.0.0.1:%d"]
        troupe.data-directory = "%s"
        %s
        # Only because the members share this JVM:
        pekko.cluster.jmx.enabled = off
        pekko.coordinated-shutdown.exit-jvm = off
        """
            .formatted(port, seedPort, folder.resolve("data-" + systems.size()), settings);
    systems.add(
        ActorSystem.create(
            Behaviors.empty(), "shop", ConfigFactory.load(ConfigFactory.parseString(all))));
    return systems.getLast();
  }
}
