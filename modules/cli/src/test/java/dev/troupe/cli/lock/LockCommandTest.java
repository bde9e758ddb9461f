package dev.troupe.cli.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.Troupe;
import dev.troupe.cli.remote.FakeNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LockCommandTest {

  /** Each request waits only briefly, and rejoining the queue would lose the position. */
  @Test
  void waiterKeepsItsPositionInTheQueue() throws Exception {
    try (var node = new FakeNode(new LockCommand(), "{\"lease\":5,\"ended\":[]}")) {
      node.answersTo("PUT", 409, "{\"ticket\":7,\"error\":\"others have it still\"}");
      assertThat(node.run("acquire", "--wait", "200ms", "door", "true")).isEqualTo(1);
      assertThat(node.err()).contains("others have it still");
      var waited = node.asked().stream().filter(it -> it.startsWith("PUT")).toList();
      assertThat(waited).hasSizeGreaterThan(1);
      assertThat(waited.getFirst()).contains("&stay=true ");
      assertThat(waited.subList(1, waited.size())).allMatch(it -> it.contains("&ticket=7 "));
      assertThat(node.asked().getLast()).isEqualTo("DELETE /leases/5");
    }
  }

  private static final String GRANTED = "{\"lease\":5,\"ended\":[],\"token\":9}";

  @TempDir Path folder;

  @Test
  void lockIsHeldUntilBackgroundProcessesHaveExited() throws Exception {
    Path done = folder.resolve("done");
    try (var node = new FakeNode(new LockCommand(), GRANTED)) {
      String script = "(sleep 0.5; echo $TROUPE_TOKEN > \"$0\") > /dev/null 2>&1 & exit 7";
      assertThat(
              node.runPlain(
                  "acquire", "--node", node.url(), "door", "--", "sh", "-c", script, "" + done))
          .isEqualTo(7);
      assertThat(done).hasContent("9");
    }
  }

  @Test
  void lostLockTerminatesTheCommandsChildren() throws Exception {
    Path pid = folder.resolve("pid");
    try (var node = new FakeNode(new LockCommand(), GRANTED)) {
      node.answersTo("POST", 200, "{\"lease\":5,\"ended\":[5]}");
      String script = "sleep 30 > /dev/null 2>&1 & echo $! > \"$0\"; wait";
      assertThat(
              node.runPlain(
                  "acquire",
                  "--node",
                  node.url(),
                  "--ttl",
                  "6s",
                  "door",
                  "--",
                  "sh",
                  "-c",
                  script,
                  "" + pid))
          .isEqualTo(1);
      // A zombie has no command.
      var child = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()));
      assertThat(child.flatMap(process -> process.info().command())).isEmpty();
    }
  }

  @Test
  void failsOverToTheNextNodeAndKeepsTheExitCodeIfTheReleaseFails() throws Exception {
    try (var down = new FakeNode(new LockCommand(), GRANTED);
        var node = new FakeNode(new LockCommand(), GRANTED)) {
      down.answers(503, "{\"error\":\"no leader\"}");
      node.answersTo("DELETE", 200, "not JSON, as if the node had gone");
      assertThat(node.runPlain("acquire", "--node", down.url() + "," + node.url(), "door", "true"))
          .isZero();
      assertThat(node.err()).contains("no node confirmed the release");
    }
  }

  @Test
  void argumentsThatNameFilesAreNotExpanded() throws Exception {
    Path body = Files.writeString(folder.resolve("body.json"), "two words");
    Path seen = folder.resolve("seen");
    try (var node = new FakeNode(new LockCommand(), GRANTED)) {
      String script = "printf '[%s]' \"$@\" > \"$0\"";
      Troupe.execute(
          Troupe.commandLine(),
          "lock",
          "acquire",
          "--node",
          node.url(),
          "door",
          "--",
          "sh",
          "-c",
          script,
          "" + seen,
          "-d",
          "@" + body);
      assertThat(seen).hasContent("[-d][@" + body + "]");
    }
  }

  @Test
  void commandGetsTheCallersEnvironment() {
    var environment =
        new TreeMap<>(
            Map.of(
                "JAVA_HOME",
                "/jdk-21",
                "TROUPE_CALLER_JAVA_HOME",
                "=/jdk-8",
                "LC_ALL",
                "C.UTF-8",
                "TROUPE_CALLER_LC_ALL",
                ""));
    LockedRun.restoreCallersEnvironment(environment);
    assertThat(environment).isEqualTo(Map.of("JAVA_HOME", "/jdk-8"));
  }
}
