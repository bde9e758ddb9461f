package dev.troupe.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.simulation.cluster.Shop;
import dev.troupe.simulation.example.bank.BankMain;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.function.Effect;
import org.apache.pekko.japi.function.Procedure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.concurrent.Await;
import scala.concurrent.duration.Duration;
import scala.io.StdIn$;

/** Applications that are classic, or create their own ActorSystem, run unchanged. */
@Tag("slow")
class MainMethodTest {

  private static final String CLUSTER = "pekko.actor.provider = cluster";

  private final List<String> seen = new ArrayList<>();

  private final class Greeter extends AbstractActor {
    @Override
    public Receive createReceive() {
      return receiveBuilder().match(String.class, it -> seen.add(it.substring(1))).build();
    }
  }

  private void startGreeter(org.apache.pekko.actor.ActorSystem system) {
    system.actorOf(Props.create(Greeter.class, Greeter::new), "greeter");
  }

  private static ActorSystem<Void> system() {
    return ActorSystem.create(Behaviors.empty(), "shop");
  }

  private static Simulation start(Effect main) {
    return Simulation.seeded(1).nodes(1, Release.ofMain("1.0.0", main)).start();
  }

  private static void assertFails(Effect main, String... texts) {
    assertThatThrownBy(() -> start(main).close())
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContainingAll(texts);
  }

  @Test
  void classicApplicationFormsAClusterAndRestartsItsFailedActor() {
    var release = Release.ofClassic("1.0.0", this::startGreeter);
    var world = Simulation.seeded(1).nodes(2, release).config(CLUSTER);
    try (var sim = world.allowFailure(StringIndexOutOfBoundsException.class).start()) {
      Shop.awaitWholeCluster(sim);
      sim.node("n1")
          .call(
              "greet",
              system -> {
                var greeter =
                    system
                        .classicSystem()
                        .actorSelection("pekko://simulation@node-n2:25520/user/greeter");
                List.of("", "!hello").forEach(it -> greeter.tell(it, ActorRef.noSender()));
              });
      sim.eventually(ofSeconds(1), "the greeting arrives", () -> seen.contains("hello"));
      sim.node("n2").stop();
      sim.eventually(ofSeconds(30), "n2 exits", () -> !sim.node("n2").isUp());
    }
  }

  @Test
  void topLevelActorInATypedSystemNamesTheRemedy() {
    var world =
        Simulation.seeded(1)
            .nodes(
                1,
                node ->
                    Behaviors.setup(
                        context -> {
                          startGreeter(context.getSystem().classicSystem());
                          return Behaviors.empty();
                        }));
    try (var sim = world.start()) {
      assertThatThrownBy(() -> sim.runFor(ofSeconds(1))).hasMessageContaining("Release.ofClassic");
    }
  }

  @Test
  void configOfMainIsBelowTheTestsSettingsAndSurvivesARollingUpdate() {
    var own =
        ConfigFactory.parseString(
            """
        pekko.actor.provider = cluster
        pekko.cluster.seed-nodes = ["pekko://shop@127.0.0.1:2551"]
        pekko.loglevel = INFO
        from { a = main, b = main, c = main, d = main }
        """);
    var release =
        Release.ofMain(
                "1.0.0",
                () -> {
                  var system = org.apache.pekko.actor.ActorSystem.create("shop", own);
                  var from = system.settings().config().getConfig("from");
                  List.of("a", "b", "c", "d").forEach(key -> seen.add(from.getString(key)));
                })
            .withSettings("from.d = release");
    var world =
        Simulation.seeded(1)
            .nodes(2, release)
            .config(CLUSTER)
            .config("from { b = test, c = test }");
    try (var sim = world.nodeConfig("n1", "from { c = node, d = node }").start()) {
      assertThat(seen).startsWith("main", "test", "node", "release");
      Shop.awaitWholeCluster(sim);
      Orchestrator.of(sim)
          .rollingUpdate(Release.of("2.0.0", release))
          .awaitCompletion(ofMinutes(3));
      Shop.awaitWholeCluster(sim);
      assertThat(seen).hasSize(16);
      assertThat(sim.log()).isEmpty();
    }
  }

  @Test
  void mainEndsWhereItWaitsForTheEndOfTheProcess() {
    List<Procedure<ActorSystem<?>>> waits =
        List.of(
            it -> it.getWhenTerminated().toCompletableFuture().join(),
            it -> it.classicSystem().getWhenTerminated().toCompletableFuture().get(),
            it -> Await.ready(it.whenTerminated(), Duration.Inf()),
            it -> Thread.currentThread().join(),
            it -> System.in.read(),
            it -> StdIn$.MODULE$.readLine());
    for (var wait : waits) {
      Effect main =
          () -> {
            var system = system();
            wait.apply(system);
            system.terminate();
          };
      try (var sim = start(main)) {
        assertThat(sim.runFor(ofMinutes(1)).node("n1").isUp()).isTrue();
      }
    }
  }

  @Test
  void httpServerAndShutdownHookDoNotReachTheJvm() {
    List<Thread> hooks = new ArrayList<>();
    Effect main =
        () -> {
          var system = system();
          var binding =
              Http.get(system)
                  .newServerAt("127.0.0.1", 0)
                  .bindSync(any -> HttpResponse.create())
                  .toCompletableFuture()
                  .get(3, TimeUnit.SECONDS);
          binding.addToCoordinatedShutdown(ofSeconds(10), system);
          seen.add("port " + binding.localAddress().getPort());
          hooks.add(new Thread(system::terminate));
          Runtime.getRuntime().addShutdownHook(hooks.getFirst());
        };
    try (var sim = start(main)) {
      sim.node("n1").stop();
      sim.eventually(ofSeconds(1), "n1 exits", () -> !sim.node("n1").isUp());
    }
    assertThat(seen).containsExactly("port 0");
    assertThat(Runtime.getRuntime().removeShutdownHook(hooks.getFirst())).isFalse();
  }

  @Test
  void exitEndsOnlyTheNode() {
    List<Runnable> exits =
        List.of(
            () -> System.exit(3),
            () -> Runtime.getRuntime().halt(3),
            () -> scala.sys.package$.MODULE$.exit(3));
    try (var sim = start(MainMethodTest::system)) {
      for (Runnable exit : exits) {
        sim.node("n1").restart();
        sim.node("n1").call("exit", it -> it.executionContext().execute(exit));
        assertThat(sim.runFor(ofSeconds(1)).node("n1").isUp()).isFalse();
      }
    }
  }

  @Test
  void mainThatCannotBeSimulatedFailsWithARemedy() {
    String line = "(MainMethodTest.java:";
    assertFails(() -> {}, "created no ActorSystem");
    assertFails(() -> List.of(system(), system()), "a second ActorSystem", line);
    assertFails(() -> Integer.parseInt("port"), "NumberFormatException", line);
    assertFails(() -> System.exit(2), "exits with status 2", line);
    assertFails(() -> new CompletableFuture<>().join(), "Continue in a callback", line);
    assertFails(() -> new CountDownLatch(1).await(), "getWhenTerminated()", line);
    assertFails(() -> new Thread(() -> {}).start(), "Thread.start", line);
    assertFails(
        () -> ActorSystem.create(Behaviors.empty(), "shop", ConfigFactory.parseString(CLUSTER)),
        "add config(\"" + CLUSTER);
    assertFails(
        () -> {
          var system = system();
          try {
            System.in.read();
          } finally {
            system.terminate();
          }
        },
        "Move that code behind the wait");
  }

  @Test
  void mainOfAnotherBuildRunsWithItsOwnClassesAndArguments() throws Exception {
    var build = Path.of(getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
    var release = Release.loadMain("1.0.0", build, BankMain.class.getName(), "teller");
    try (var sim = Simulation.seeded(1).nodes(1, release).config(CLUSTER).start()) {
      var system = sim.node("n1").incarnation().system();
      assertThat(Cluster.get(system).getSelfRoles()).contains("teller");
      assertThat(system.dynamicAccess().classLoader().loadClass(BankMain.class.getName()))
          .isNotEqualTo(BankMain.class);
    }
    assertThatThrownBy(() -> Release.loadMain("1.0.0", build, Shop.class.getName()))
        .hasMessageContaining("has no 'static void main");
  }

  @ParameterizedTest
  @ValueSource(strings = {"WithoutArguments", "OfAnInstance", "OfAnInstanceWithoutArguments"})
  void mainOfAnotherBuildMayHaveEveryFormThatJavaAllows(String form) throws Exception {
    var build = Path.of(getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
    var release = Release.loadMain("1.0.0", build, BankMain.class.getName() + "$" + form, "teller");
    try (var sim = Simulation.seeded(1).nodes(1, release).config(CLUSTER).start()) {
      assertThat(Cluster.get(sim.node("n1").incarnation().system()).getSelfRoles())
          .contains(form.endsWith("WithoutArguments") ? "clerk" : "teller");
    }
  }
}
