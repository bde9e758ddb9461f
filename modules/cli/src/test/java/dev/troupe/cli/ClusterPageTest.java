package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.mutants.ProjectCopy;
import dev.troupe.reports.live.Browser;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs each kind of cluster on real JVMs, and injects and undoes faults by clicks in a browser. It
 * leaves a screenshot of each in {@code target/pages}. The manual's {@code live-page.png} shows the
 * invoices, and {@code black-friday.png} the top of that page after a crash.
 */
@Tag("cluster")
@Timeout(300)
class ClusterPageTest {

  private static final Path PICTURES = ProjectCopy.HOME.resolve("modules/cli/target/pages");
  private static final Pattern ADDRESS = Pattern.compile("(?i)see it.*: +(http://127\\.\\S+)\\n");
  private static final String SAID = "document.getElementById('say').textContent";

  /** In one step, because on a busy machine the leader may change a moment later. */
  private static final String PAUSE_LEADER =
      """
      (() => {
        window.leader = (%s.match(/^(node-\\d+) is the leader/) ?? [])[1];
        document.querySelector(`button[aria-label="Pause ${window.leader}"]`)?.click();
        return window.leader !== undefined;
      })()"""
          .formatted(SAID);

  /** The order has just appeared, so most of its two seconds of packing remain. */
  private static final String KILL_DURING_AN_ORDER =
      """
      (() => {
        const running = [...document.querySelectorAll('#orders tr')]
          .filter(row => row.textContent.includes('running on node-2')).map(row => row.cells[0].textContent);
        window.earlier ??= running;
        const hasNew = running.some(order => !window.earlier.includes(order));
        if (hasNew) document.querySelector('button[aria-label="Kill node-2"]').click();
        return hasNew;
      })()""";

  @TempDir static Path folder;
  private static Browser browser;

  private Process cluster;

  @BeforeAll
  static void open() throws Exception {
    assumeTrue(Browser.program().isPresent(), "apt-get install chromium");
    browser = new Browser(folder.resolve("profile"));
    browser.seen(1200, false);
    Files.createDirectories(PICTURES);
  }

  @AfterAll
  static void close() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  @AfterEach
  void end() throws Exception {
    cluster.destroy();
    cluster.waitFor(30, TimeUnit.SECONDS);
  }

  /** Starts a command, and returns the address of its page. */
  private URI page(String... arguments) throws Exception {
    String classes =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    var command = new ArrayList<>(List.of(java.toString(), "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-Dtroupe.home=" + ProjectCopy.HOME, "-cp", classes));
    command.add(Troupe.class.getName());
    command.addAll(List.of(arguments));
    command.addAll(List.of("--start-limit", "4m"));
    Path out = folder.resolve("out.log");
    cluster =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();
    while (true) {
      boolean ended = !cluster.isAlive();
      Matcher said = ADDRESS.matcher(Files.readString(out));
      if (said.find()) {
        return URI.create(said.group(1));
      }
      assertThat(ended).as(Files.readString(out)).isFalse();
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--invoices", "--registers", "--coordination"})
  void pausingTheLeaderByClickElectsASuccessor(String kind) throws Exception {
    browser.open(kind.equals("--invoices") ? page("up") : page("up", kind));
    browser.until(PAUSE_LEADER);
    String leader = browser.value("window.leader");
    browser.until(
        "%1$s.includes(' is the leader ') && !%1$s.startsWith('%2$s') && %1$s.includes('%2$s is paused')"
            .formatted(SAID, leader));
    browser.until("document.querySelector('#answers :is(table, .parts, .sagas)') !== null");
    assertThat(browser.faults()).isEmpty();
    browser.picture(PICTURES.resolve(kind.substring(2) + ".png"));
    browser.click("Resume " + leader);
    browser.until("!%s.includes('paused')".formatted(SAID));
  }

  @Test
  void blackFridayShowsACrashInAllFivePictures() throws Exception {
    browser.open(page("up", "--black-friday"));
    awaitText("orders", "undone");
    browser.until("document.querySelector('#beats [data-node=node-2]').getBBox().width > 0");
    browser.picture(PICTURES.resolve("black-friday-before.png"));
    browser.until(KILL_DURING_AN_ORDER);
    awaitText("phi", "phi of node-2");
    awaitText("views", "failed");
    browser.picture(PICTURES.resolve("black-friday-during.png"));
    awaitText("orders", "recovered on");
    awaitText("hints", "[1-9][0-9]+ hints for node-2");
    browser.click("Start node-2");
    awaitText("news", "node-2 has rejoined");
    browser.until("document.querySelector('#hints .named').textContent.startsWith('0 hints')");
    browser.picture(PICTURES.resolve("black-friday-after.png"));
    assertThat(browser.faults()).isEmpty();
    browser.click("Stop traffic");
    awaitText("said", "Traffic is off");
  }

  private static void awaitText(String id, String regex) throws Exception {
    browser.until("/%s/.test(document.getElementById('%s').textContent)".formatted(regex, id));
  }

  @Test
  void storeIsShownWithoutALeader() throws Exception {
    browser.open(page("up", "--store"));
    browser.until("document.querySelector('#answers table') !== null");
    browser.click("Pause node-2");
    browser.until(SAID + " === 'node-2 is paused.'");
    assertThat(browser.faults()).isEmpty();
    browser.picture(PICTURES.resolve("store.png"));
  }

  @Test
  void nodeOfALeaderlessClusterIsPausedAndResumedByClick() throws Exception {
    browser.open(page("up", "--shop", "--nodes", "1"));
    browser.until("document.querySelector('#answers :is(table, .parts, .sagas)') !== null");
    browser.click("Pause stock");
    browser.until(SAID + ".includes('stock is paused')");
    assertThat(browser.faults()).isEmpty();
    browser.picture(PICTURES.resolve("shop.png"));
    browser.click("Resume stock");
    browser.until("!%s.includes('paused')".formatted(SAID));
  }

  /** With one node the twin does not fail, so the run is inconclusive: exit code 3. */
  @Test
  void runningScenarioIsShownLive() throws Exception {
    Files.writeString(
        folder.resolve("seen.conf"),
        """
        name     = seen
        pattern  = [fencing]
        story    = "A node stands still for a moment."
        nodes    = 1
        workload { kind = invoicing, rate = 10/s, clients = 1 }
        faults   = [ { at = 1s, pause = node-1, for = 1s } ]
        settle   = 10s
        expect   = [ every-invoice-once ]
        twin     { of = fencing, must-break = every-invoice-once }
        """);
    browser.open(page("run", "seen.conf", "--out", "seen"));
    browser.until("document.getElementById('title').textContent === 'seen: the naive twin'");
    browser.until(SAID + ".includes('node-1 is paused')");
    browser.until("document.getElementById('title').textContent === 'seen: the pattern'");
    assertThat(browser.value("document.querySelectorAll('#nodes button').length")).isEqualTo("0");
    browser.until(
        "document.getElementById('said').textContent.startsWith('Inconclusive: the twin')");
    assertThat(cluster.waitFor()).isEqualTo(3);
  }
}
