package dev.troupe.membership.live;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.ConfigFactory;
import dev.troupe.membership.Membership;
import dev.troupe.pekko.ArterySockets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.slf4j.LoggerFactory;

/** Runs gossip over Artery on loopback, with a suspicion timeout that no test waits for. */
class ConnectionCheckTest {
  private static final String HOST = "127.0.0.1";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final List<ActorTestKit> nodes = new ArrayList<>();

  private final Logger logger = (Logger) LoggerFactory.getLogger(ConnectionCheck.class);
  private final List<String> paths = new CopyOnWriteArrayList<>();

  @BeforeEach
  void recordPaths() {
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            paths.add(event.getFormattedMessage());
          }
        };
    appender.start();
    logger.addAppender(appender);
    logger.setLevel(Level.DEBUG);
  }

  @AfterEach
  void stop() {
    logger.detachAndStopAllAppenders();
    logger.setLevel(null);
    nodes.forEach(ActorTestKit::shutdownTestKit);
  }

  @Tag("slow")
  @Tag("cluster")
  @EnabledOnOs(OS.LINUX)
  @Test
  void exitedMemberIsRemovedButNotAPausedOneOrOneWhoseProxyIsDown() {
    ActorTestKit first = start("first", "");
    start("second", "");
    ActorTestKit exiting = start("exiting", "");
    ActorTestKit paused = start("paused", "");
    ActorSystem proxy = ActorSystem.create("proxy");
    try {
      var target = new CompletableFuture<Integer>();
      int port = forward(proxy, target);
      var proxied =
          start("proxied", "pekko.remote.artery { bind.port = 0, canonical.port = " + port + " }");
      target.complete(ArterySockets.listener(classic(proxied)).orElseThrow().getPort());
      var seed = Cluster.get(classic(first)).selfAddress();
      nodes.forEach(it -> Cluster.get(classic(it)).joinSeedNodes(List.of(seed)));
      nodes.forEach(it -> Membership.get(it.system()));
      await(first, () -> assertThat(suspicions(first)).hasSize(5).doesNotContainValue(true));

      await(first, () -> assertThat(paths).as("one for each pair").hasSizeGreaterThanOrEqualTo(20));
      assertThat(paths).allMatch(it -> it.contains("proxied") == it.endsWith("false"));

      silence(proxied);
      silence(paused);
    } finally {
      proxy.terminate();
      proxy.getWhenTerminated().toCompletableFuture().join();
    }
    await(
        first,
        () ->
            assertThat(suspicions(first))
                .containsEntry("paused", true)
                .containsEntry("proxied", true));
    silence(exiting);
    exiting.shutdownTestKit();

    await(first, () -> assertThat(suspicions(first)).doesNotContainKey("exiting"));
    assertThat(suspicions(first)).containsOnlyKeys("first", "second", "paused", "proxied");
  }

  private ActorTestKit start(String name, String settings) {
    String common =
        """
        pekko.actor.provider = cluster
        pekko.remote.artery { canonical { hostname = "127.0.0.1", port = 0 }, bind.bind-timeout = 30s }
        pekko.cluster.jmx.enabled = off
        pekko.coordinated-shutdown.run-by-actor-system-terminate = off
        troupe.gossip { contacts = [first, second], persistence = off, accusers = 2 }
        troupe.gossip { suspicion-timeout = 10m, accusation-window = 20m }
        troupe.node-name = %s
        """
            .formatted(name);
    var config = ConfigFactory.load(ConfigFactory.parseString(common + settings));
    nodes.add(ActorTestKit.create("app", config));
    return nodes.getLast();
  }

  /** Starts a TCP proxy, and returns its port. */
  private static int forward(ActorSystem proxy, CompletionStage<Integer> target) {
    Tcp tcp = Tcp.get(proxy);
    return tcp.bind(HOST, 0)
        .to(
            Sink.foreach(
                client ->
                    target.thenAccept(
                        port -> client.handleWith(tcp.outgoingConnection(HOST, port), proxy))))
        .run(proxy)
        .toCompletableFuture()
        .join()
        .localAddress()
        .getPort();
  }

  /** Suspends the gossip actor, so that it stays registered but does not respond or leave. */
  private static void silence(ActorTestKit node) {
    ((InternalActorRef) Adapter.toClassic(Membership.get(node.system()).gossip())).suspend();
  }

  private static Map<String, Boolean> suspicions(ActorTestKit node) {
    return Membership.get(node.system()).current().toCompletableFuture().join().members().stream()
        .collect(Collectors.toMap(Membership.Member::node, Membership.Member::suspected));
  }

  private static void await(ActorTestKit node, Runnable assertion) {
    node.createTestProbe()
        .awaitAssert(
            TIMEOUT,
            () -> {
              assertion.run();
              return true;
            });
  }

  private static ActorSystem classic(ActorTestKit node) {
    return node.system().classicSystem();
  }
}
