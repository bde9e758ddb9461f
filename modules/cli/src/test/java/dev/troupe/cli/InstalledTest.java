package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mutants.ProjectCopy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the archive, unpacked in a read-only folder, with little more than a JDK in the
 * environment. Maven builds the archive before these tests.
 */
@Tag("cluster")
@Timeout(300)
class InstalledTest {

  private static final int ON_REQUEST = 128 + 15;

  @TempDir static Path opt;

  private static Path unpacked;

  @TempDir Path folder;

  private final HttpClient client = HttpClient.newHttpClient();
  private BareMachine machine;
  private Path work;
  private Path installation = unpacked;
  private Process started;

  @BeforeAll
  static void unpack() throws Exception {
    Path below = Files.createDirectory(opt.resolve("Träger büro"));
    var tar = new ProcessBuilder("tar", "xzf", archive().toString(), "-C", below.toString());
    assertThat(tar.inheritIO().start().waitFor()).isZero();
    unpacked = only(below, "troupe-.*");
    BareMachine.setWritable(opt, false);
  }

  private static Path archive() throws IOException {
    return only(ProjectCopy.HOME.resolve("modules/cli/target"), "troupe-.*\\.tar\\.gz");
  }

  private static Path only(Path folder, String name) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      var found = files.filter(file -> file.getFileName().toString().matches(name)).toList();
      assertThat(found).as("%s in %s", name, folder).hasSize(1);
      return found.getFirst();
    }
  }

  @BeforeEach
  void emptyEnvironment() throws IOException {
    machine = new BareMachine(folder);
    machine.environment.put("JAVA_HOME", System.getProperty("java.home"));
    machine.environment.put("LC_ALL", "C");
    machine.environment.put("XDG_CACHE_HOME", unpacked.resolve("no-cache").toString());
    work = Files.createDirectory(folder.resolve("work"));
    Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwxrwxrwx"));
  }

  @AfterEach
  void nothingIsLeft() {
    if (started != null) {
      started.descendants().forEach(ProcessHandle::destroyForcibly);
      started.destroyForcibly();
    }
  }

  /** The compiler cannot detect a missing plugin that is named only in settings. */
  @Test
  void archiveContainsEveryLibrary() throws IOException {
    String bom = Files.readString(ProjectCopy.HOME.resolve("modules/bom/pom.xml"));
    // The starters, management and the test kit belong in an application's build, not on a node.
    var libraries =
        Pattern.compile(
                "<artifactId>(troupe-(?!bom<|(spring-boot-)?starter<|management<|testkit<).*)<")
            .matcher(bom)
            .results();
    assertThat(libraries)
        .isNotEmpty()
        .allSatisfy(library -> only(unpacked.resolve("lib"), library.group(1) + "-\\d.*\\.jar"));
  }

  @Test
  void aFileWithUmlautsIsChecked() throws Exception {
    Path samples = ProjectCopy.HOME.resolve("modules/testing/checkers/samples");
    Files.copy(samples.resolve("register-broken.log"), work.resolve("größe.log"));
    var judged = run("check", "größe.log", "--model", "register");
    assertThat(judged.code()).as(judged.err()).isEqualTo(1);
    assertThat(judged.out()).contains("größe.log (log), 10 operations");
  }

  @Test
  void zombieLeaderRunsInTheSimulation() throws Exception {
    var played = run("run", "zombie-leader", "--world", "sim");
    assertThat(played.code()).as(played.err()).isZero();
    assertThat(played.out())
        .contains("report: " + work.toRealPath().resolve("troupe-runs/zombie-"))
        .containsPattern("replay: .*/troupe-runs/zombie-.*/replay.html");
  }

  @Test
  void workloadOfAProjectRunsWithTheClassPathThatItsMavenReports() throws Exception {
    var project = new OwnProject(work);
    project.build(unpacked.resolve("lib"));

    var played = run("run", OwnProject.SCRIPT, "--world", "sim");

    assertThat(played.code()).as(played.out() + played.err()).isZero();
    assertThat(played.out()).contains("✓ echoes", work.toRealPath() + "/target/scenarios/");
  }

  @Test
  void projectThatCannotRunItsWorkloadIsBadInput() throws Exception {
    var project = new OwnProject(work);
    project.failToBuild("Echo.java:[3,1] cannot find symbol");
    var unbuilt = run("run", OwnProject.SCRIPT);
    project.build(Files.createDirectory(folder.resolve("no-jars")));
    var withoutLauncher = run("up", OwnProject.SCRIPT);
    Files.delete(work.resolve("pom.xml"));
    var withoutProject = run("run", OwnProject.SCRIPT);

    assertThat(List.of(unbuilt, withoutLauncher, withoutProject)).allMatch(it -> it.code() == 2);
    assertThat(unbuilt.err()).contains("does not build", "cannot find symbol");
    assertThat(withoutLauncher.err()).contains("needs the dependency dev.troupe:troupe-launcher");
    assertThat(withoutProject.err()).contains("is in no Maven project");
  }

  /** Without the twin, which another test runs. That halves the time. */
  @Test
  void zombieLeaderRunsOnJvms() throws Exception {
    String script = Files.readString(unpacked.resolve("conf/scenarios/zombie-leader.conf"));
    Files.writeString(work.resolve("alone.conf"), script.replaceAll("(?m)^twin .*", ""));
    var played = run("run", "alone.conf", "--start-limit", "4m", "--out", "played");
    assertThat(played.code()).as(played.out() + played.err()).isZero();
    assertThat(played.out())
        .contains(
            "see it: http://127.0.0.1:",
            "pattern  ✓ holds",
            "no class-data archive, so nodes start slower");
    assertThat(work.resolve("played/report.html")).isNotEmptyFile();
  }

  @Test
  void cartsOutliveTheirNodeOnThreeJvms() throws Exception {
    Files.writeString(
        work.resolve("carts.conf"),
        """
        name = carts, pattern = [replicatedlog], story = "A node with carts is killed.", nodes = 3
        workload { kind = filling }
        faults = [{ when = signed, nth = 60, crash = there, for = 1s }]
        settle = 120s, expect = [counts-rise], reached = [cart-moved]
        """);
    var played = run("run", "carts.conf", "--start-limit", "4m");
    assertThat(played.code()).as(played.out() + played.err()).isZero();
  }

  @Test
  void singleNodeClusterStartsAndStopsOnRequest() throws Exception {
    start("up", "--nodes", "1", "--start-limit", "4m");
    Pattern url = Pattern.compile("node-1 +(http://\\S+)");
    await(() -> said().contains("Ctrl-C ends all of it."));
    Matcher node = url.matcher(said());
    assertThat(node.find()).isTrue();
    assertThat(get(node.group(1) + "/ready")).contains("\"ready\":true");
    endsWithAllItStarted(ON_REQUEST);
  }

  @Test
  void nodeRunsInTheForegroundUntilStopped() throws Exception {
    var random = new SplittableRandom(System.nanoTime());
    String host = "127.%d.%d.9".formatted(1 + random.nextInt(254), random.nextInt(255));
    Files.writeString(
        work.resolve("nöde.conf"),
        """
        include required(file("%1$s"))
        troupe.node.http.host = "%2$s"
        pekko.remote.artery.canonical.hostname = "%2$s"
        pekko.cluster.seed-nodes = ["pekko://troupe@%2$s:25520"]
        """
            .formatted(unpacked.resolve("conf/node.conf"), host));
    start("node", "nöde.conf");
    await(() -> get("http://" + host + ":8080/ready").contains("\"ready\":true"));
    assertThat(work.resolve("data/node-1")).isNotEmptyDirectory();
    endsWithAllItStarted(0);
  }

  @Test
  void productionArchiveRunsANodeAndItsCommandsWithoutTheDemos() throws Exception {
    Path archive = only(ProjectCopy.HOME.resolve("modules/cli/target/production"), "troupe-.*");
    var tar = new ProcessBuilder("tar", "xzf", archive.toString(), "-C", work.toString());
    assertThat(tar.inheritIO().start().waitFor()).isZero();
    installation = only(work, "troupe-.*");
    String host = "127.%d.7.9".formatted(new SplittableRandom(System.nanoTime()).nextInt(1, 255));
    String url = "http://" + host + ":8080";
    Files.writeString(
        work.resolve("node.conf"),
        """
        troupe { node-name = "%1$s", voters = ["%1$s"], data-directory = data }
        troupe.node { roles = [coordination], http.host = "%1$s" }
        """
            .formatted(host));
    assertThat(run("mutants").err()).contains("there is no command 'mutants'");

    start("node", "node.conf");
    await(() -> get(url + "/ready").contains("\"ready\":true"));

    assertThat(get(url + "/")).contains("/locks").doesNotContain("/invoices");
    var shown = run("lock", "show", "door", "--node", url);
    assertThat(shown.code()).as(shown.err()).isZero();
    endsWithAllItStarted(0);
  }

  /** With enough nodes that a sweep needs minutes for its seeds. */
  @Test
  void sweepStopsOnRequestInTheMiddleOfASeed() throws Exception {
    start("run", "zombie-leader", "--world", "sim", "--seeds", "1..99", "--nodes", "500");
    await(() -> said().contains("simulating seeds"));
    endsWithAllItStarted(ON_REQUEST);
  }

  private void endsWithAllItStarted(int code) throws Exception {
    List<ProcessHandle> children = started.descendants().toList();
    started.destroy(); // SIGTERM
    assertThat(started.waitFor()).as(said()).isEqualTo(code);
    for (ProcessHandle child : children) {
      child.onExit().get(10, TimeUnit.SECONDS);
    }
  }

  private BareMachine.Ended run(String... arguments) throws Exception {
    return machine.run(work, command(arguments));
  }

  private void start(String... arguments) throws IOException {
    started = machine.start(work, command(arguments));
  }

  private List<String> command(String... arguments) {
    var command =
        new ArrayList<>(BareMachine.asAUser(installation.resolve("bin/troupe").toString()));
    command.addAll(List.of(arguments));
    return command;
  }

  private String said() throws IOException {
    return Files.readString(machine.out());
  }

  /** Polls until the condition holds or the command has exited. */
  private void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      assertThat(started.isAlive()).as(said()).isTrue();
      TimeUnit.MILLISECONDS.sleep(20);
    }
  }

  /** Returns the response body, or an empty string if there is no response. */
  private String get(String url) throws InterruptedException {
    var request = HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(5)).build();
    try {
      return client.send(request, BodyHandlers.ofString()).body();
    } catch (IOException e) {
      return "";
    }
  }
}
