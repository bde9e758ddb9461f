package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.io.Udp;
import org.apache.pekko.japi.function.Procedure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/** Real sockets and thread pools fail a run at once, and the error names the line. */
@Tag("slow")
class EscapesTest {

  private static final Executor POOL = ForkJoinPool.commonPool();

  private static SimulationBuilder nodeThat(Procedure<ActorSystem<?>> action) {
    return Simulation.seeded(1)
        .nodes(
            1,
            node ->
                Behaviors.setup(
                    context -> {
                      action.apply(context.getSystem());
                      return Behaviors.empty();
                    }));
  }

  private static void run(SimulationBuilder world) {
    try (var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(1));
    }
  }

  private static void assertFails(String reason, Procedure<ActorSystem<?>> action) {
    assertThatThrownBy(() -> run(nodeThat(action)))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContainingAll(reason, "(EscapesTest.java:");
  }

  @Test
  void httpServerOpensNoPort() {
    var ports = new ArrayList<Integer>();
    run(
        nodeThat(
            system ->
                Http.get(system)
                    .newServerAt("127.0.0.1", 0)
                    .bindSync(any -> HttpResponse.create())
                    .thenAccept(it -> ports.add(it.localAddress().getPort()))));
    assertThat(ports).containsExactly(0);
  }

  @Test
  void pekkoIoFailsTheRun() {
    assertFails("Pekko's UDP", system -> Udp.get(system).getManager());
  }

  @Test
  void clientsFailTheRunBeforeTheyConnect() throws IOException {
    var loopback = InetAddress.getLoopbackAddress();
    try (var server = ServerSocketChannel.open().bind(new InetSocketAddress(loopback, 0))) {
      server.configureBlocking(false);
      int port = server.socket().getLocalPort();
      var request = HttpRequest.GET("http://127.0.0.1:" + port);
      assertFails("singleRequest", system -> Http.get(system).singleRequest(request));
      assertFails("new java.net.Socket", system -> new Socket(loopback, port).close());
      var url = URI.create("http://127.0.0.1:" + port).toURL();
      assertFails("java.net.URL.openStream", system -> url.openStream().close());
      assertThat(server.accept()).isNull();
    }
  }

  @Test
  void futuresOnAGlobalPoolFailTheRun() {
    assertFails("a real thread pool", system -> Future.apply(() -> 1, ExecutionContext.global()));
    assertFails("a real thread pool", system -> CompletableFuture.supplyAsync(() -> 1, POOL));
  }

  @Test
  void virtualisedFuturesRunOnTheLoop() {
    List<Thread> threads = new ArrayList<>();
    run(
        nodeThat(
                system ->
                    Future.apply(
                        () -> threads.add(Thread.currentThread()), ExecutionContext.global()))
            .virtualise(getClass().getPackageName()));
    assertThat(threads).containsExactly(Thread.currentThread());
  }
}
