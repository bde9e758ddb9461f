package dev.troupe.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.cli.Troupe;
import dev.troupe.cli.journal.example.Management;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.node.Certificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands against real journals. */
@Tag("cluster")
@Timeout(200)
class ManagedJournalTest {

  @TempDir Path folder;

  private final List<ActorSystem<Void>> systems = new ArrayList<>();
  private final List<String> options = new ArrayList<>();
  private int counters;

  @AfterEach
  void stopAll() {
    systems.forEach(ManagedJournalTest::stop);
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private ActorSystem<Void> system(String name, int port, String more) throws IOException {
    String settings =
        """
        troupe.data-directory = "%s"
        troupe.cluster-journal { node = %s, groups = 1 }
        troupe.management.admin-token-file = "%s"
        pekko.management.http { hostname = 127.0.0.1, port = %d }
        """
            .formatted(
                folder.resolve(name),
                name,
                Files.writeString(folder.resolve("admin"), "0123456789abcdef"),
                port);
    var config = ConfigFactory.load(ConfigFactory.parseString(settings + more));
    systems.add(ActorSystem.create(Behaviors.empty(), "app", config));
    return systems.getLast();
  }

  /** Returns the exit code and the output. */
  private String journal(String url, String line) {
    var args = new ArrayList<>(List.of(("journal " + line).split(" ")));
    args.addAll(List.of("--node", url, "--token-file", folder.resolve("admin").toString()));
    args.addAll(options);
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    int code =
        Troupe.execute(Troupe.commandLine().setOut(out).setErr(out), args.toArray(String[]::new));
    System.out.printf("$ troupe journal %s%n%s", line, text);
    return code + " " + text;
  }

  private void awaitHealthy(String url) throws InterruptedException {
    while (!journal(url, "status").startsWith("0 ")) {
      TimeUnit.MILLISECONDS.sleep(500);
    }
  }

  @Test
  void commandsWorkOverTls() throws Exception {
    var certificates = new Certificates(folder.resolve("keys"));
    options.addAll(List.of("--ca-file", certificates.authorityPem().toString()));
    int port = freePort();
    Management.startWithTls(
            system("a", port, "troupe.cluster-journal { nodes = [a], replication-factor = 1 }"),
            certificates.context(certificates.keyStore("a", "127.0.0.1")))
        .toCompletableFuture()
        .join();
    String url = "https://127.0.0.1:" + port;
    awaitHealthy(url);
    assertThat(journal(url, "status"))
        .containsPattern("cluster-journal-0 +\\d+ +\\d+ +a +leader +up +0 ");
    assertThat(journal(url, "members"))
        .containsPattern("\na +up +1 +1 +[\\d.]+ \\w*B +[\\d.]+ \\w*B\n");
    assertThat(journal(url, "compact")).startsWith("0 Compacted");
    assertThat(journal(url, "delete-group typo"))
        .startsWith("1 troupe: rejected")
        .contains("no group 'typo'");
    assertThat(journal(url, "backup here.gz"))
        .startsWith("1 troupe: rejected")
        .contains("absolute path");
    assertThat(journal(url, "operations")).contains("done  {\"type\":\"compact\"}", "rejected");
  }

  private record Append(ActorRef<Integer> replyTo) {}

  /** Persists one event per command, and replies with their number. */
  private static final class Counter extends EventSourcedBehavior<Append, String, Integer> {

    Counter() {
      super(PersistenceId.ofUniqueId("counter"));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Append, String, Integer> commandHandler() {
      return (count, append) -> Effect().persist("event").thenReply(append.replyTo(), it -> it);
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (count, event) -> count + 1;
    }
  }

  /** Recovers the counter on this node, appends an event, and returns the number of events. */
  private int append(ActorSystem<?> system) {
    var counter = system.systemActorOf(new Counter(), "counter-" + ++counters, Props.empty());
    return AskPattern.ask(counter, Append::new, Duration.ofSeconds(30), system.scheduler())
        .toCompletableFuture()
        .join();
  }

  /** Starts a member of a cluster that includes troupe.conf, and returns its URL. */
  private String member(String name, String voters, int arteryPort, int seedPort)
      throws IOException {
    String settings =
        """
        include required(classpath("troupe.conf"))
        troupe { node-name = %s, voters = [%s], data-directory = "%s" }
        pekko.remote.artery.canonical { hostname = 127.0.0.1, port = %d }
        pekko.cluster { seed-nodes = ["pekko://app@127.0.0.1:%d"], jmx.enabled = off }
        troupe.cluster-journal.replication-factor = 1
        pekko.coordinated-shutdown.exit-jvm = off
        """
            .formatted(name, voters, folder.resolve(name), arteryPort, seedPort);
    return Management.start(system(name, freePort(), settings))
        .toCompletableFuture()
        .join()
        .toString();
  }

  private static void stop(ActorSystem<?> system) {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  @Test
  void operatorResizesReplacesRecoversAndRestores() throws Exception {
    int seed = freePort();
    String a = member("a", "a", seed, seed);
    awaitHealthy(a);
    assertThat(append(systems.getFirst())).isEqualTo(1);
    for (String name : List.of("b", "c", "d")) {
      member(name, "a, b, c, d", freePort(), seed);
    }
    while (journal(a, "members").lines().filter(it -> it.contains(" up ")).count() < 4) {
      TimeUnit.MILLISECONDS.sleep(500);
    }

    assertThat(journal(a, "resize a,b,c --replication-factor 3"))
        .startsWith("0 ")
        .contains("It tolerates 1 more node failure.");
    assertThat(journal(a, "replace c nobody"))
        .startsWith("1 ")
        .contains("nothing was done", "nobody");
    assertThat(journal(a, "replace c d")).startsWith("0 ");
    assertThat(journal(a, "members"))
        .as("the replicas of the journal and of the coordination service have moved")
        .containsPattern("\nd +up +2 ")
        .containsPattern("\nc +up +0 ");

    Path backup = folder.resolve("backup.gz");
    assertThat(journal(a, "backup " + backup)).startsWith("0 ").contains("events: 1");
    assertThat(journal(a, "verify " + backup)).startsWith("0 ").contains("Verified");
    assertThat(journal(a, "verify " + folder.resolve("admin"))).startsWith("1 troupe: rejected");

    systems.subList(1, 4).forEach(ManagedJournalTest::stop);
    while (!journal(a, "status").startsWith("1 The journal is unavailable")) {
      TimeUnit.MILLISECONDS.sleep(500);
    }
    assertThat(journal(a, "force-new-cluster --gone b,d"))
        .startsWith("0 ")
        .contains("would continue");
    assertThat(journal(a, "status")).contains("is unavailable");
    assertThat(journal(a, "force-new-cluster --gone b,d --yes"))
        .startsWith("0 ")
        .contains("with the voters a.");
    assertThat(append(systems.getFirst())).isEqualTo(2);

    int otherSeed = freePort();
    String fresh = member("e", "e", otherSeed, otherSeed);
    awaitHealthy(fresh);
    assertThat(journal(fresh, "restore " + backup)).startsWith("0 ").contains("Restored");
    assertThat(append(systems.getLast())).isEqualTo(2);
  }

  @Test
  void unusedGroupIsReportedAndDeleted() throws Exception {
    int seed = freePort();
    String url = member("a", "a", seed, seed);
    Consensus.get(systems.getLast()).runOnLeader("reports", lease -> Behaviors.ignore());
    awaitHealthy(url);
    while (!journal(url, "delete-group typo").contains("reports")) {
      TimeUnit.MILLISECONDS.sleep(200);
    }
    assertThat(journal(url, "delete-group reports")).startsWith("1 ").contains("still run");
    stop(systems.getLast());

    url = member("a", "a", seed, seed);
    awaitHealthy(url);
    assertThat(journal(url, "status")).contains("Notice: no reachable node runs the group reports");
    assertThat(journal(url, "resize a --replication-factor 1"))
        .startsWith("0 ")
        .contains("Notice:", "coordination");
    assertThat(journal(url, "delete-group reports")).startsWith("0 Deleted the group reports");
    assertThat(journal(url, "status")).startsWith("0 ").doesNotContain("reports");
  }
}
