package dev.troupe.core.live.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.pekko.ArterySockets;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelectionMessage;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.artery.ArteryTransport;
import org.apache.pekko.remote.artery.RemoteInstrument;
import org.apache.pekko.remote.artery.compress.InboundManifestCompression;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Artery on loopback. */
@Tag("slow")
class TransportTest {

  @TempDir Path folder;
  private final List<ActorTestKit> nodes = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    nodes.forEach(ActorTestKit::shutdownTestKit);
  }

  private ActorTestKit start(Config base, String settings) {
    String common =
        """
        pekko.actor.provider = cluster
        pekko.remote.artery { canonical { hostname = "127.0.0.1", port = 0 }, bind.bind-timeout = 30s }
        pekko.cluster { jmx.enabled = off, failure-detector.acceptable-heartbeat-pause = 5s }
        pekko.coordinated-shutdown.run-by-actor-system-terminate = off
        troupe.cluster.reconnect = on
        """;
    nodes.add(
        ActorTestKit.create(
            "app",
            ConfigFactory.load(ConfigFactory.parseString(common + settings).withFallback(base))));
    return nodes.getLast();
  }

  private void await(BooleanSupplier condition) {
    nodes
        .getFirst()
        .createTestProbe()
        .awaitAssert(Duration.ofSeconds(40), () -> assertThat(condition.getAsBoolean()).isTrue());
  }

  /** Takes the name of a metric or of an event. */
  private static double value(ActorTestKit node, String name) {
    return Monitoring.get(node.system()).meters().all().stream()
        .filter(it -> it.metric.name().equals(name) || it.tagValues.contains(name))
        .mapToDouble(it -> it.value())
        .sum();
  }

  private static int port(ActorTestKit node) {
    return ArterySockets.listener(node.system().classicSystem()).orElseThrow().getPort();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stalledConnectionsAreReplacedWhenTheNetworkReturns(boolean tls) throws Exception {
    Config base = tls ? PemFiles.create(folder).settings() : ConfigFactory.empty();
    try (var proxy = new StallingProxy()) {
      var near = start(base, "");
      var far =
          start(
              base, "pekko.remote.artery { bind.port = 0, canonical.port = " + proxy.port() + " }");
      proxy.forwardTo(port(far));
      var cluster = Cluster.get(near.system());
      var other = Cluster.get(far.system());
      cluster.join(cluster.selfAddress());
      other.joinSeedNodes(List.of(cluster.selfAddress()));
      await(() -> other.state().members().size() == 2);

      proxy.cut();
      await(() -> !cluster.state().getUnreachable().isEmpty());
      // The far node hears nothing either, but its probes succeed, as with a paused peer.
      proxy.forwardTo(port(far));

      await(() -> cluster.state().getUnreachable().isEmpty());
      assertThat(
              near.system()
                  .classicSystem()
                  .actorSelection(other.selfAddress() + "/system")
                  .resolveOne(Duration.ofSeconds(20)))
          .succeedsWithin(Duration.ofSeconds(20));
      assertThat(value(near, "connections-reset")).isEqualTo(1);
      assertThat(value(far, "connections-reset")).isZero();
      assertThat(value(near, "port-unprotected")).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"PhiAccrualFailureDetector", "DeadlineFailureDetector"})
  void memberThatAnswersPekkosHeartbeatsIsNotPinged(String detector) {
    String settings =
        """
        pekko.cluster.failure-detector {
          implementation-class = org.apache.pekko.remote.%s
          heartbeat-interval = 200ms
        }
        pekko.remote.artery.advanced.instruments = ["%s"]
        """
            .formatted(detector, PingCount.class.getName());
    var cluster = Cluster.get(start(ConfigFactory.empty(), settings).system());
    var other = Cluster.get(start(ConfigFactory.empty(), settings).system());
    cluster.join(cluster.selfAddress());
    other.joinSeedNodes(List.of(cluster.selfAddress()));

    PingCount.HEARTBEATS_SINCE_PING.set(0);
    await(() -> PingCount.HEARTBEATS_SINCE_PING.get() > 30); // three seconds
  }

  /** Counts the responses to Pekko's heartbeats since any node last sent a ping. */
  public static final class PingCount extends RemoteInstrument {
    static final AtomicInteger HEARTBEATS_SINCE_PING = new AtomicInteger();

    @Override
    public byte identifier() {
      return 30;
    }

    @Override
    public void remoteMessageSent(ActorRef to, Object message, ActorRef from, int size, long time) {
      if (message instanceof ActorSelectionMessage it && it.msg() instanceof Identify) {
        HEARTBEATS_SINCE_PING.set(0);
      } else if (message.getClass().getName().endsWith("$HeartbeatRsp")) {
        HEARTBEATS_SINCE_PING.incrementAndGet();
      }
    }

    @Override
    public void remoteMessageReceived(
        ActorRef to, Object message, ActorRef from, int size, long time) {}

    @Override
    public void remoteWriteMetadata(
        ActorRef to, Object message, ActorRef from, ByteBuffer buffer) {}

    @Override
    public void remoteReadMetadata(ActorRef to, Object message, ActorRef from, ByteBuffer buffer) {}
  }

  private static SSLSocket connect(SSLContext context, ActorTestKit node) throws IOException {
    var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port(node));
    socket.setSoTimeout(20_000);
    return socket;
  }

  @Test
  void renewedCertificateIsServedAndUnusableFilesAreIgnored() throws Exception {
    var files = PemFiles.create(folder);
    var node = start(files.settings(), "");
    String remaining = "troupe.certificate.remaining.seconds";
    await(() -> Math.round(value(node, remaining) / 3600) == 24);

    PemKeys renewed = files.issue("genrsa -traditional", 2, PemFiles.BOTH).read();
    await(() -> Math.round(value(node, remaining) / 3600) == 48);
    double warnings = value(node, "certificate-unusable");
    Files.delete(folder.resolve("tls.key"));
    await(() -> value(node, "certificate-unusable") > warnings);

    try (var socket = connect(renewed.context(), node)) {
      assertThat(socket.getSession().getPeerCertificates()[0])
          .isEqualTo(renewed.chain().getFirst());
    }
  }

  @Test
  void clientOfAnotherCaIsDisconnected() throws Exception {
    var node = start(PemFiles.create(folder).settings(), "");
    var stranger = PemFiles.create(folder.resolve("other"));
    Path trusted = stranger.folder().resolve("ca.crt");
    Files.writeString(
        trusted, Files.readString(trusted) + Files.readString(folder.resolve("ca.crt")));
    try (var socket = connect(stranger.read().context(), node)) {
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    } catch (IOException e) {
      assertThat(e).isNotInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void plainPortBeyondLoopbackIsReported() {
    var node = start(ConfigFactory.empty(), "pekko.remote.artery.bind.hostname = \"0.0.0.0\"");
    assertThat(value(node, "port-unprotected")).isEqualTo(1);
  }

  @Test
  void onlyArterysRepeatedWarningsAreLimited() {
    var system = start(ConfigFactory.empty(), "").system().classicSystem();
    var filter = new ArteryLogFilter(system.settings(), system.eventStream());
    assertThat(
            IntStream.range(0, 100)
                .filter(i -> filter.isWarningEnabled(InboundManifestCompression.class, "")))
        .hasSize(ArteryLogFilter.MAX_WARNINGS);
    assertThat(filter.isWarningEnabled(ArteryTransport.class, "")).isFalse();
    assertThat(filter.isWarningEnabled(Cluster.class, "")).isTrue();
    assertThat(filter.permits(System.nanoTime() + Duration.ofSeconds(10).toNanos())).isTrue();
  }
}
