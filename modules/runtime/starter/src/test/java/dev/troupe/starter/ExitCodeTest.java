package dev.troupe.starter;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.core.extension.Troupe;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ExitCodeTest {

  /** Its arguments say what it does, and add a setting. */
  public static final class Application {
    public static void main(String[] args) {
      var config =
          ConfigFactory.parseString(
              """
    include required(classpath("troupe.conf"))
    pekko.remote.artery.canonical.port = 0
    """
                  + args[1]);
      ActorSystem<Void> system =
          ActorSystem.create(
              Behaviors.setup(
                  context -> {
                    if (args[0].equals("job-in-guardian")) {
                      stopAnEssentialActorWith(context.getSelf(), context.getSystem());
                      startJob(context.getSystem());
                    } else if (args[0].equals("guardian-fails-in-shutdown")) {
                      startSlowShutdown(context.getSystem());
                      throw new IllegalStateException("the guardian needed the disk");
                    }
                    return Behaviors.empty();
                  }),
              "app",
              ConfigFactory.load(config));
      var pool = Executors.newSingleThreadScheduledExecutor();
      pool.execute(() -> {}); // This thread keeps the JVM alive.
      if (args[0].equals("job-in-main")) {
        startJob(system);
      } else if (args[0].equals("downed-and-blocked")) {
        downWithBlockingTask(system);
      } else if (args[0].equals("terminate")) {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
        // Later than Troupe would exit.
        pool.schedule(() -> System.out.println("The application runs on"), 3, TimeUnit.SECONDS);
        pool.shutdown();
      }
    }

    /** All actors stop after the guardian, in any order. This one is among the first. */
    private static void stopAnEssentialActorWith(ActorRef<Void> guardian, ActorSystem<?> system) {
      Behavior<Done> first =
          Behaviors.setup(
              context -> {
                context.watchWith(guardian, Done.done());
                return Behaviors.receiveMessage(done -> Behaviors.stopped());
              });
      Troupe.get(system).spawnEssential(first, "first");
    }

    private static void startSlowShutdown(ActorSystem<?> system) {
      CoordinatedShutdown.get(system)
          .addTask(
              CoordinatedShutdown.PhaseServiceRequestsDone(),
              "drain",
              (Supplier<CompletionStage<Done>>) CompletableFuture::new);
      Troupe.get(system).shutDown("The disk has failed");
    }

    private static void downWithBlockingTask(ActorSystem<?> system) {
      Supplier<CompletionStage<Done>> blocking =
          new CompletableFuture<CompletionStage<Done>>()::join;
      CoordinatedShutdown.get(system)
          .addTask(CoordinatedShutdown.PhaseServiceStop(), "close", blocking);
      var cluster = Cluster.get(system);
      cluster.registerOnMemberUp(() -> cluster.down(cluster.selfAddress()));
    }

    private static void startJob(ActorSystem<?> system) {
      Consensus.get(system).runOnLeader("job", lease -> Behaviors.ignore());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "run, troupe.replicated-log.snapshot-evry = 1, 1, snapshot-evry",
    "run, pekko.remote.artery.canonical.port = TAKEN, 1, Failed to bind",
    "run, troupe.snapshot-store.folder = output, 1, output",
    "run, troupe.cluster-state-store.poll-interval = soon, 1, poll-interval",
    "job-in-guardian, troupe.replicated-log.groups.job.lease = 1h, 255, replicated-log.lease",
    "guardian-fails-in-shutdown, '', 1, The disk has failed",
    "job-in-main, troupe.replicated-log.groups.job.lease = 1h, 1, replicated-log.lease",
    "run, 'include \"troupe-tls.conf\", troupe.cluster.tls.directory = none', 1, none/tls.crt",
    "terminate, '', 0, The application runs on"
  })
  void nodeExitsWithAFailureOnlyIfItCannotStart(
      String action, String setting, int code, String message, @TempDir Path folder)
      throws Exception {
    assertExits(action, setting, code, message, folder, 60);
  }

  @Test
  void downedNodeExitsAlthoughAShutdownTaskBlocks(@TempDir Path folder) throws Exception {
    assertExits("downed-and-blocked", "", 255, "has not completed within 60 s", folder, 110);
  }

  private static void assertExits(
      String action, String setting, int code, String message, Path folder, int seconds)
      throws Exception {
    Path output = folder.resolve("output");
    try (var taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Process node =
          new ProcessBuilder(
                  ProcessHandle.current().info().command().orElseThrow(),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-cp",
                  System.getProperty(
                      "surefire.test.class.path", System.getProperty("java.class.path")),
                  Application.class.getName(),
                  action,
                  setting.replace("TAKEN", String.valueOf(taken.getLocalPort())))
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try {
        assertThat(node.waitFor(seconds, TimeUnit.SECONDS)).as(Files.readString(output)).isTrue();
        assertThat(node.exitValue()).as(Files.readString(output)).isEqualTo(code);
        assertThat(output).content().contains(message);
      } finally {
        node.destroyForcibly().waitFor();
      }
    }
  }
}
