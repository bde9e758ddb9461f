package dev.troupe.cli;

import static dev.troupe.cli.BareMachine.asAUser;
import static dev.troupe.cli.BareMachine.program;
import static dev.troupe.cli.BareMachine.setWritable;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.BareMachine.Ended;
import dev.troupe.mutants.ProjectCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code scripts/troupe} in different environments. Java and Maven are stubs, and the Java
 * stub prints how it was started.
 */
@Timeout(60)
class LauncherTest {

  private static final String JAVA =
      """
      #!/bin/sh
      case "$*" in *--dry-run*) echo "$TRIAL$FLAGS"; exit ${TRIAL:+1} ;; esac
      echo "names in $(locale charmap)"
      for word; do echo "<$word>"; done
      """;

  /** Also writes archives. A node that lists its classes runs until the list is removed. */
  private static final String ARCHIVING_JAVA =
      JAVA
          + """
          echo "size_t MaxHeapSize = ${MEMORY:-4000000000}"
          for word; do
            case "$1 $word" in
              "-Xshare:dump -XX:SharedArchiveFile="*) touch "${word#*=}"; exit ${DUMP:-0} ;;
              *DumpLoadedClassList=*) while [ -f "${word#*=}" ]; do sleep 1; done ;;
            esac
          done
          """;

  /** Also writes archives. A simulation lists one class, and exits. */
  private static final String SIMULATING_JAVA =
      JAVA
          + """
          echo "size_t MaxHeapSize = 4000000000"
          for word; do
            case "$1 $word" in
              "-Xshare:dump -XX:SharedArchiveFile="*) touch "${word#*=}" ;;
              *DumpLoadedClassList=*) echo "$LOADED id: 1" >"${word#*=}" ;;
            esac
          done
          """;

  /** Exits with the configured code, or hangs. */
  private static final String MAVEN =
      """
      #!/bin/sh
      [ "$*" != "-B -v" ] || { echo "Apache Maven ${MAVEN_VERSION:-3.10.0}"; exit; }
      echo "[INFO] Building Troupe :: log 0.1.0 [1/1]"
      echo "[ERROR] no such symbol"
      echo "mvn $*"
      [ "$MAVEN" = hangs ] || exit $MAVEN
      echo $$ >pid.draft && mv pid.draft pid
      exec sleep 600
      """;

  @TempDir Path folder;

  private BareMachine machine;
  private Path checkout;
  private Path stamp;

  @BeforeEach
  void builtCheckout() throws IOException {
    // The launcher prints real paths, and on macOS the temporary folder is behind a link.
    checkout = folder.toRealPath().resolve("Träger büro/troupe");
    stamp = checkout.resolve("modules/cli/target/built");
    machine = new BareMachine(folder);
    for (String script : List.of("troupe", "jdk", "class-data")) {
      program(checkout.resolve("scripts").resolve(script), machine.script(script));
    }
    String options = "conf/jvm.options";
    program(checkout.resolve(options), Files.readString(ProjectCopy.HOME.resolve(options)));
    program(checkout.resolve("jdk/bin/java"), JAVA);
    program(checkout.resolve("jdk/bin/javac"), "");
    program(checkout.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    program(checkout.resolve("pom.xml"), "");
    program(checkout.resolve("modules/foundation/log/pom.xml"), "");
    program(checkout.resolve("modules/foundation/log/src/main/Log.java"), "");
    program(stamp, "");
    machine.environment.put("JAVA_HOME", checkout.resolve("jdk").toString());
  }

  // Locating the project

  @Test
  void emptyEnvironmentIsEnough() throws Exception {
    machine.environment.remove("PATH");
    assertThat(troupe("list").out()).startsWith("names in UTF-8\n").endsWith("<list>\n");
  }

  @Test
  void argumentsAreInUtf8AndUnchangedWhateverTheLocale() throws Exception {
    for (String locale : List.of("C", "POSIX", "xx_YY.latin1")) {
      machine.environment.put("LC_ALL", locale);
      assertThat(troupe("check", "größe.edn", "two words", "", "*").out())
          .startsWith("names in UTF-8\n")
          .endsWith("<check>\n<größe.edn>\n<two words>\n<>\n<*>\n");
    }
  }

  @Test
  void launcherFindsItsProjectThroughLinksAndShellSearchPaths() throws Exception {
    Path decoy = folder.resolve("decoy");
    Files.createDirectories(decoy.resolve("scripts"));
    machine.environment.put("CDPATH", decoy.toString());
    String home = "<-Dtroupe.home=" + checkout.toRealPath() + ">\n";
    assertThat(troupe("list").out()).contains(home, "<-Dtroupe.command=scripts/troupe>\n");
    Path link = folder.resolve("my troupe");
    Files.createSymbolicLink(link, checkout.resolve("scripts/troupe"));
    assertThat(machine.run(folder, List.of("./my troupe", "list")).out())
        .contains(home, "<-Dtroupe.command=./my\\ troupe>\n");
  }

  @Test
  void builtCheckoutRunsWhenItIsReadOnly() throws Exception {
    setWritable(checkout, false);
    assertThat(machine.run(checkout, asAUser("scripts/troupe", "list")))
        .isEqualTo(new Ended(0, troupe("list").out(), ""));
    outdated();
    var old = machine.run(checkout, asAUser("scripts/troupe", "list"));
    assertThat(old.code()).isZero();
    assertThat(old.err()).contains(checkout + " cannot be written", "its sources are newer");
    setWritable(checkout, true);
    Files.delete(stamp);
    setWritable(checkout, false);
    var never = machine.run(checkout, asAUser("scripts/troupe", "list"));
    assertThat(never.code()).isEqualTo(2);
    assertThat(never.err()).contains("was never built").hasLineCount(1);
    setWritable(checkout, true);
  }

  // Memory

  @Test
  void heapSizeComesFromTheMachineOrTroupeMemory() throws Exception {
    assertThat(troupe("list").out()).contains("<-XX:MaxRAMPercentage=50>").doesNotContain("-Xmx");
    machine.environment.put("TROUPE_MEMORY", "4g");
    assertThat(troupe("list").out()).contains("<-Xmx4g>").doesNotContain("RAM");
    for (String bad : List.of("lots", "4", "0m", "-1g", "4gb", "4 g", "99999999999g", "4g -ea")) {
      machine.environment.put("TROUPE_MEMORY", bad);
      assertThat(troupe("list"))
          .isEqualTo(
              new Ended(
                  2,
                  "",
                  "troupe: TROUPE_MEMORY="
                      + bad
                      + ": give megabytes or gigabytes, as 800m or 4g\n"));
    }
  }

  @Test
  void nodeGetsServerSettingsAndOtherCommandsStartQuickly() throws Exception {
    assertThat(troupe("node", "node.conf").out())
        .contains("<-XX:+UseG1GC>", "<-XX:MaxGCPauseMillis=50>", "<-XX:+ExitOnOutOfMemoryError>")
        .doesNotContain("TieredStopAtLevel", "SerialGC", "AgentLoading");
    assertThat(troupe("list").out()).contains("<-XX:TieredStopAtLevel=1>", "<-XX:+UseSerialGC>");
    assertThat(troupe("run", "gc-pause", "--seeds", "1..9").out())
        .contains("<-XX:+UseParallelGC>", "AgentLoading")
        .doesNotContain("TieredStopAtLevel");
  }

  @Test
  void onlyALongSweepUsesTheOptimizingCompiler() throws Exception {
    assertThat(troupe("run", "gc-pause", "--world", "sim", "--seeds", "08..107").out())
        .contains("<-XX:TieredStopAtLevel=1>", "<-XX:+UseParallelGC>", "AgentLoading");
    assertThat(troupe("run", "gc-pause", "--world=sim", "--seeds=1..101").out())
        .contains("<-XX:+UseParallelGC>", "AgentLoading", "MetaspaceSize")
        .doesNotContain("TieredStopAtLevel");
  }

  @Test
  void usersJvmOptionsComeLastAndReplaceTheCollector() throws Exception {
    machine.environment.put("TROUPE_JAVA_OPTIONS", " -XX:+UseZGC\n -Xlog:gc* * ");
    assertThat(troupe("node", "node.conf").out())
        .contains("<-XX:+UseZGC>\n<-Xlog:gc*>\n<*>\n<-cp>")
        .doesNotContain("UseG1GC");
    assertThat(troupe("list").out()).contains("<-XX:+UseZGC>").doesNotContain("UseSerialGC");
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void optionsInTheJvmsOwnVariablesReplaceTroupes(String variable) throws Exception {
    installWithArchivingJava();
    machine.environment.put(variable, "-XX:+UseSerialGC -XX:MetaspaceSize=1g -XX:AOTCache=a");
    assertThat(node())
        .contains("ExitOnOutOfMemoryError")
        .doesNotContain("UseG1GC", "MetaspaceSize", "ClassList", "Xshare");
  }

  // The class-data archive

  @Test
  void nodeUsesTheArchiveOfItsFirstRunUntilAJarOrTheJdkChanges() throws Exception {
    installWithArchivingJava();
    node();
    for (String file : List.of("modules/cli/target/lib/a.jar", "jdk/lib/modules")) {
      program(checkout.resolve(file), "changed");
      assertThat(node()).as(file).doesNotContain("SharedArchiveFile");
      assertThat(node()).as(file).contains("SharedArchiveFile").doesNotContain("ClassList");
    }
    try (var files = Files.walk(stamp.resolveSibling("class-data"))) {
      assertThat(files.filter(Files::isRegularFile)).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"MEMORY", "DUMP"})
  void littleMemoryOrAFailedWriteLeavesNoArchive(String fault) throws Exception {
    installWithArchivingJava();
    machine.environment.put(fault, "1");
    node();
    assertThat(node()).contains("ClassList").doesNotContain("SharedArchiveFile");
  }

  @Test
  void anotherObjectLayoutGetsItsOwnArchive() throws Exception {
    installWithArchivingJava();
    node();
    machine.environment.put("FLAGS", "bool UseCompressedOops = false {product} {ergonomic}");
    assertThat(node()).doesNotContain("SharedArchiveFile");
  }

  @Test
  void nodeStartsWithoutAUsableCacheFolder() throws Exception {
    installWithArchivingJava();
    Files.createFile(stamp.resolveSibling("class-data"));
    assertThat(node()).doesNotContain("ClassList");
  }

  @Test
  void simulationUsesTheArchiveOfTheFirstRunThatHadACluster() throws Exception {
    installWithArchivingJava();
    program(checkout.resolve("jdk/bin/java"), SIMULATING_JAVA);
    machine.environment.put("LOADED", "scala/Option");
    simulate();
    machine.environment.put("LOADED", "org/apache/pekko/cluster/Gossip");
    assertThat(simulate()).contains("ClassList").doesNotContain("SharedArchiveFile");
    assertThat(simulate()).contains("SharedArchiveFile").doesNotContain("ClassList");
    assertThat(troupe("run", "gc-pause").out()).doesNotContain("SharedArchiveFile");
  }

  /** Returns when the list of classes has been removed, with or without writing an archive. */
  private String simulate() throws Exception {
    String out = troupe("run", "gc-pause", "--world", "sim").out();
    var list = Pattern.compile("DumpLoadedClassList=(.*)>").matcher(out);
    boolean isRecording = list.find();
    while (isRecording && Files.exists(Path.of(list.group(1)))) {
      Thread.sleep(20);
    }
    return out;
  }

  private void installWithArchivingJava() throws IOException {
    program(checkout.resolve("jdk/bin/java"), ARCHIVING_JAVA);
    program(checkout.resolve("jdk/lib/modules"), "");
    program(stamp.resolveSibling("lib/a.jar"), "");
    machine.install("sleep", "#!/bin/sh\n");
  }

  private String node() throws Exception {
    var node = troupe("node", "node.conf");
    assertThat(node.err()).isEmpty();
    assertThat(node.code()).isZero();
    return node.out();
  }

  // A failure to start exits with 2, because 1 would mean that a pattern failed

  @Test
  void jvmThatCannotStartExitsWith2() throws Exception {
    machine.environment.put("TRIAL", "Unrecognized VM option 'UseMagic'");
    assertThat(troupe("run", "zombie-leader"))
        .isEqualTo(
            new Ended(2, "", "troupe: Java cannot start: Unrecognized VM option 'UseMagic'\n"));
  }

  @Test
  void missingOrOldJdkExitsWith2() throws Exception {
    Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"21.0.8\"\n");
    var old = troupe("list");
    assertThat(old.code()).isEqualTo(2);
    assertThat(old.err()).startsWith("troupe: no JDK 25 or newer was found. Install one");
    machine.environment.remove("JAVA_HOME");
    assertThat(troupe("list")).isEqualTo(old);
  }

  @Test
  void oldMavenExitsWith2() throws Exception {
    outdated();
    maven("0");
    machine.environment.put("MAVEN_VERSION", "3.9.16");
    var old = troupe("list");
    assertThat(old.code()).isEqualTo(2);
    assertThat(old.err()).startsWith("troupe: Maven 3.9.16 is too old. Install version 3.10");
  }

  @Test
  void failedBuildExitsWith2() throws Exception {
    outdated();
    var without = troupe("list");
    assertThat(without.code()).isEqualTo(2);
    assertThat(without.err()).contains("troupe: Maven was not found. Install it");
    maven("1");
    var failed = troupe("list");
    assertThat(failed.code()).isEqualTo(2);
    assertThat(failed.err())
        .contains("  log [1/1]", "[ERROR] no such symbol")
        .endsWith(
            "troupe: the build failed; all of it is in " + stamp.resolveSibling("build.log\n"));
    assertThat(failed.out()).isEmpty();
  }

  // The build

  @Test
  void outdatedBuildIsRebuiltOnce() throws Exception {
    outdated();
    maven("0");
    var first = troupe("list");
    assertThat(first.err()).contains("Building");
    assertThat(first.out()).doesNotContain("<prepare>").endsWith("<list>\n");
    var second = troupe("list");
    assertThat(second.err()).doesNotContain("Building");
    assertThat(second.out()).isEqualTo(first.out());
  }

  @Test
  void testsAndArchivesAreBuiltOnlyForTheCommandsThatNeedThem() throws Exception {
    Path log = stamp.resolveSibling("build.log");
    outdated();
    maven("0");
    troupe("list");
    assertThat(log).content().contains("-Dcommand-only");

    troupe("mutants");
    assertThat(log).content().endsWith(" package\n").doesNotContain("-Dcommand-only");

    for (String command : List.of("list", "mutants", "package")) {
      assertThat(troupe(command).err()).as(command).doesNotContain("Building");
    }
  }

  @Test
  void mutantsBuildEveryModuleBecauseAnyMayHaveAKiller() throws Exception {
    maven("0");
    troupe("mutants");
    assertThat(stamp.resolveSibling("build.log")).content().contains("mvn ").doesNotContain("-pl");
  }

  @Tag("slow")
  @Test
  void stoppingTheCommandStopsItsBuild() throws Exception {
    outdated();
    maven("hangs");
    Process command = machine.start(checkout, List.of("scripts/troupe", "list"));
    Path said = checkout.resolve("pid");
    while (!Files.exists(said)) {
      assertThat(command.isAlive()).isTrue();
      TimeUnit.MILLISECONDS.sleep(5);
    }
    var maven = ProcessHandle.of(Long.parseLong(Files.readString(said).strip())).orElseThrow();
    command.destroy(); // SIGTERM
    assertThat(command.waitFor()).isEqualTo(128 + 15);
    maven.onExit().join();
  }

  private void maven(String does) throws IOException {
    machine.install("mvn", MAVEN);
    machine.environment.put("MAVEN", does);
  }

  private void outdated() throws IOException {
    Files.setLastModifiedTime(stamp, FileTime.fromMillis(0));
  }

  private Ended troupe(String... arguments) throws Exception {
    var command = new ArrayList<>(List.of("scripts/troupe"));
    command.addAll(List.of(arguments));
    return machine.run(checkout, command);
  }
}
