package dev.troupe.reports.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.troupe.harness.recording.Marks;
import dev.troupe.reports.live.LivePage.About;
import dev.troupe.reports.live.LivePage.ByHand;
import dev.troupe.simulation.fault.LinkRule;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page as a person sees it. */
@Tag("slow")
class LivePageBrowserTest {

  private static final String SAID = "document.getElementById('say').textContent";
  private static final String PARTS =
      "[...document.querySelectorAll('.parts li')].map(e => e.innerText.replace('\\n', ' ')).join('|')";
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  private static final List<Pattern> CATALOG =
      List.of(
          new Pattern("Time", "Lamport Clock", "No order.", "An order.", "", "troupe run clocks"),
          new Pattern(
              "Coordination", "Lock", "Two at once.", "One.", "/locks/{nightly}", "troupe run x"),
          new Pattern("Coordination", "Jobs", "Lost.", "Done.", "/jobs/{mails}", "troupe run y"),
          new Pattern("Transactions", "Saga", "Half.", "Whole.", "/sagas", "troupe run orders"));

  private static final String LOCK =
      """
      {"holders":[{"lease":7,"note":"%1$s","token":3}],"waiting":3,"as_of":9,"queue":[
       {"ticket":5,"lease":9,"note":"%1$s","left":9100},{"ticket":6,"lease":8,"note":"","left":200}]}
      """
          .formatted(MARKUP);

  private static final String SAGAS =
      """
      {"counts":{"completed":0,"compensated":1},"more":false,"sagas":[{"id":"me/1","definition":"order",
       "state":"compensated","note":"%1$s","since":"2026-01-01T00:00:00Z","past_deadline":true,"steps":[
       {"step":"reserve","at":"stock","state":"compensated","attempts":3,"note":""},
       {"step":"charge","at":"payments","state":"refused","attempts":1,"note":"%1$s"},
       {"step":"%1$s","at":"","state":"pending","attempts":0,"note":""}]}]}
      """
          .formatted(MARKUP);

  private static Browser browser;

  private final ToyWorld world = new ToyWorld();
  private final LivePage page = LivePage.open(CATALOG);
  private HttpServer node;

  @BeforeAll
  static void open(@TempDir Path profile) throws Exception {
    assumeTrue(Browser.program().isPresent(), "apt-get install chromium");
    browser = new Browser(profile);
  }

  @AfterAll
  static void closeBrowser() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void open() throws Exception {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    answer("/locks/nightly", LOCK);
    answer("/locks/other", "{\"holders\":[],\"waiting\":0}");
    answer("/jobs/mails", "{\"jobs\":[{\"job\":7,\"payload\":\"%s\"}]}".formatted(MARKUP));
    answer("/sagas", SAGAS);
    node.start();
    browser.seen(1200, false);
    page.show(
        world,
        about(
            "Toys", Optional.of(new ByHand(faults -> "", "troupe run x.conf", Optional.empty()))));
    browser.open(page.address());
  }

  private void answer(String path, String body) {
    node.createContext(
        path,
        request -> {
          byte[] answer = body.getBytes(StandardCharsets.UTF_8);
          request.sendResponseHeaders(200, answer.length);
          request.getResponseBody().write(answer);
          request.close();
        });
  }

  private About about(String title, Optional<ByHand> byHand) {
    var address = URI.create("http://127.0.0.1:" + node.getAddress().getPort());
    var nodes = Map.of("node-1", address, "node-2", address, "node-3", address);
    return new About(title, "jobs", nodes, Marks.GENERAL, "Lock", Optional.empty(), byHand);
  }

  @AfterEach
  void close() {
    page.close();
    world.close();
    node.stop(0);
  }

  private static String text(String id) throws Exception {
    return browser.value("document.getElementById('%s').textContent".formatted(id));
  }

  @Test
  void leaderIsPausedByAClickAndTheNextOneIsSeen() throws Exception {
    world.tell("node-1", "leader-elected", "generation", 1L, "group", "jobs");
    world.tell("node-3", "gossip", "text", MARKUP);
    browser.until(SAID + ".includes('node-1 is the leader of generation 1')");
    browser.click("Pause node-1");
    browser.until(SAID + ".includes('node-1 is paused')");
    world.tell("node-2", "leader-elected", "generation", 2L, "group", "jobs");
    browser.until(SAID + ".includes('node-2 is the leader of generation 2')");
    browser.click("Resume node-1");
    browser.until("!" + SAID + ".includes('paused')");
    assertThat(browser.value("document.querySelectorAll('img').length")).isEqualTo("0");
    assertThat(text("news")).contains(MARKUP);
  }

  /** By the nodes' own times, however late the page hears of them. */
  @Test
  void timeWithoutALeaderIsShown() throws Exception {
    long now = world.traceMicros();
    world.tell(now - 9_000_000, "node-1", "leader-elected", "generation", 1L, "group", "jobs");
    world.tell(now - 8_000_000, "node-2", "paused");
    world.tell(now - 7_000_000, "node-1", "paused");
    world.tell(now - 6_500_000, "node-1", "crashed");
    world.tell(now - 6_370_000, "node-3", "leader-elected", "generation", 2L, "group", "jobs");
    browser.until(SAID + ".includes('It was elected 0.63 s after node-1 had stopped.')");
    world.tell(now - 5_000_000, "node-2", "leader-elected", "generation", 3L, "group", "jobs");
    browser.until(SAID + ".startsWith('node-2 is the leader of generation 3. node-1 is down.')");
  }

  @Test
  void restartedNodeIsStartingUntilItIsReady() throws Exception {
    browser.click("Kill node-2");
    browser.click("Start node-2");
    browser.until(SAID + ".includes('node-2 is starting.')");
    world.tell("node-2", "node-ready");
    browser.until("!" + SAID + ".includes('node-2')");
  }

  @Test
  void nodeThatHasExitedIsStartingOnceItsNextProcessRuns() throws Exception {
    world.tell("node-2", "node-exited", "code", 1L);
    browser.until(SAID + ".includes('node-2 is down.')");
    world.tell("node-2", "node-started");
    browser.until(SAID + ".includes('node-2 is starting.')");
  }

  @Test
  void linksAndClocksAreHealedByClick() throws Exception {
    browser.click("From node-1 to node-2: passes. Break");
    browser.until(SAID + ".includes('node-1 has a faulty link')");
    world.link("node-1", "node-2", new LinkRule.Pass());
    browser.until("!" + SAID + ".includes('link')");
    browser.click("Clock −10 s node-2");
    browser.until("document.getElementById('nodes').textContent.includes('10 s behind')");
    browser.click("Set clock node-2");
    browser.until("!document.getElementById('nodes').textContent.includes('behind')");
  }

  @Test
  void patternStateOfEachNodeIsShown() throws Exception {
    browser.until("document.getElementById('answers').textContent.includes('lease')");
    assertThat(text("failure")).isEqualTo("Two at once.");
    assertThat(browser.value(PARTS))
        .as("the next one is first, and who is not named is counted")
        .isEqualTo(
            "%1$s ✓ has it token 3, lease 7|%1$s … is next ticket 5, lease 9 with 10 s left|lease 8 … waits ticket 6, lease 8 with 1 s left|1 more … wait"
                .formatted(MARKUP));
    choose("name", "other");
    browser.until(
        "document.getElementById('answers').textContent === 'Nobody has it, nobody waits for it.'");
    choose("pattern", "2");
    browser.until("document.querySelector('#answers table') !== null");
    assertThat(text("answers")).contains("reported by", "all", "7", MARKUP);
    assertThat(browser.value("document.querySelectorAll('img').length")).isEqualTo("0");
    choose("pattern", "0");
    browser.until("document.getElementById('answers').textContent.includes('Nothing to show')");
    assertThat(text("see-it")).isEqualTo("troupe run clocks");
  }

  @Test
  void leaderlessClusterShowsSentencesAndNoLeader() throws Exception {
    page.show(
        world,
        new About("A store", "", Map.of(), Marks.GENERAL, "", Optional.empty(), Optional.empty()));
    browser.until("document.getElementById('title').textContent === 'A store'");
    world.tell("node-1", "leader-elected", "generation", 11L, "group", "coordination");
    world.tell("node-1", "dot-given", "partition", 0);
    world.crash("node-2");
    browser.until(SAID + ".includes('node-2')");
    assertThat(text("say")).isEqualTo("node-2 is down.");
    assertThat(text("news")).matches("[0-9:]+node-2 is killed.");
  }

  @Test
  void rowsAreMergedAcrossAgesButNotAcrossRoundTrips() throws Exception {
    String peers = "{\"peers\":[{\"since_ms\":%d,\"round_trip_ms\":%d}]}";
    answer("/1/jobs", peers.formatted(100, 16));
    answer("/2/jobs", peers.formatted(200, 16));
    answer("/3/jobs", peers.formatted(100, 228));
    var root = URI.create("http://127.0.0.1:" + node.getAddress().getPort());
    var nodes =
        Map.of(
            "node-1",
            root.resolve("/1"),
            "node-2",
            root.resolve("/2"),
            "node-3",
            root.resolve("/3"));
    page.show(
        world,
        new About("Peers", "", nodes, Marks.GENERAL, "Jobs", Optional.empty(), Optional.empty()));
    browser.open(page.address());
    browser.until("document.getElementById('answers').textContent.includes('round trip')");
    assertThat(browser.value("document.querySelector('#answers tbody').innerText").lines())
        .containsExactly("node-1, node-2\t100 ms\t16 ms", "node-3\t100 ms\t228 ms");
  }

  @Test
  void sagaProgressIsShownStepByStep() throws Exception {
    browser.until("document.getElementById('pattern').options.length === 4");
    choose("pattern", "3");
    browser.until("document.querySelectorAll('.parts li').length === 3");
    assertThat(browser.value("document.querySelector('#answers .note').textContent"))
        .isEqualTo("In all: 1 compensated.");
    assertThat(browser.value("document.querySelector('.sagas p').textContent"))
        .startsWith("me/1 compensated order, since ")
        .endsWith(", past its deadline: " + MARKUP);
    assertThat(browser.value(PARTS))
        .isEqualTo(
            "reserve ↶ compensated by stock; asked 3 times|charge ✕ refused by payments; %1$s|%1$s ○ never begun"
                .formatted(MARKUP));
    assertThat(browser.value("document.querySelectorAll('img').length")).isEqualTo("0");
    for (int width : new int[] {1200, 390}) {
      browser.seen(width, width == 390);
      browser.until("innerWidth === " + width);
      assertThat(browser.faults()).as("%d pixels", width).isEmpty();
    }
  }

  private static void choose(String id, String value) throws Exception {
    browser.value(
        "(() => { const e = document.getElementById('%s'); e.value = '%s'; e.dispatchEvent(new Event(e.tagName === 'INPUT' ? 'input' : 'change')); })()"
            .formatted(id, value));
  }

  /** As when the pattern is played after its twin; what is said last is heard. */
  @Test
  void nextWorldIsShownWithoutAReload() throws Exception {
    browser.until("document.getElementById('title').textContent === 'Toys'");
    world.tell("node-1", "leader-elected", "generation", 9L, "group", "jobs");
    browser.until(SAID + ".includes('generation 9')");
    try (var next = new ToyWorld()) {
      page.show(next, about("The pattern", Optional.empty()));
      browser.until("document.getElementById('title').textContent === 'The pattern'");
      assertThat(text("say")).isEqualTo("There is no leader.");
      assertThat(browser.value("document.querySelectorAll('#nodes button').length")).isEqualTo("0");
      page.say("It holds.");
      page.close();
      browser.until("document.getElementById('said').textContent === 'It holds.'");
    }
  }

  @Test
  void textIsReadableInAnyWindowSizeAndTheme() throws Exception {
    world.tell("node-1", "leader-elected", "generation", 1L, "group", "jobs");
    browser.until(SAID + ".includes('generation 1')");
    world.tell("node-2", "leader-elected", "generation", 128L, "group", "jobs");
    world.pause("node-1");
    world.crash("node-3");
    world.link("node-2", "node-1", new LinkRule.Drop());
    browser.until(SAID + ".includes('faulty link')");
    browser.until("document.getElementById('answers').textContent.includes('lease')");
    for (int width : new int[] {1200, 390}) {
      for (boolean dark : new boolean[] {false, true}) {
        browser.seen(width, dark);
        browser.until("innerWidth === " + width);
        assertThat(browser.faults()).as("%d pixels, dark: %s", width, dark).isEmpty();
      }
    }
    browser.value("document.getElementById('eyebrow').style.color = '#555'");
    browser.value("document.getElementById('eyebrow').textContent = 'x'.repeat(400)");
    assertThat(browser.faults()).contains("faint", "beyond the page");
  }
}
