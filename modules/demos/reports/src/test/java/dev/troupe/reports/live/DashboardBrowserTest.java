package dev.troupe.reports.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.troupe.harness.recording.Marks;
import dev.troupe.reports.live.LivePage.About;
import dev.troupe.reports.live.LivePage.ByHand;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The five pictures, for a cluster in which node-1 and node-3 report on node-2. */
@Tag("slow")
class DashboardBrowserTest {

  private static Browser browser;

  private final ToyWorld world = new ToyWorld();
  private final LivePage page = LivePage.open(List.of(new Pattern("", "Any", "", "", "", "")));
  private final Map<String, String> responses = new ConcurrentHashMap<>();
  private HttpServer nodes;

  @BeforeAll
  static void openBrowser(@TempDir Path profile) throws Exception {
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
    report(0, "up", 0);
    nodes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    nodes.createContext(
        "/",
        request -> {
          try (request) {
            Web.say(request, 200, responses.get(request.getRequestURI().getPath()));
          }
        });
    nodes.start();
    var address = URI.create("http://127.0.0.1:" + nodes.getAddress().getPort());
    var byHand = new ByHand(faults -> "", "troupe run", Optional.of(on -> world.idle(!on)));
    page.show(
        world,
        new About(
            "Shop",
            "",
            Map.of("node-1", address, "node-3", address),
            Marks.GENERAL,
            "",
            Optional.of(new Dashboard(12)),
            Optional.of(byHand)));
    browser.seen(1200, false);
    browser.open(page.address());
  }

  @AfterEach
  void close() {
    page.close();
    world.close();
    nodes.stop(0);
  }

  private void report(int phi, String status, int hints) {
    responses.put("/peers", "{\"peers\":[{\"peer\":\"node-2\",\"phi\":%d}]}".formatted(phi));
    world.tell("node-1", "member-changed", "member", "node-2", "status", status);
    String member = status.equals("up") ? "{\"member\":\"node-2\",\"status\":\"up\"}" : "";
    responses.put("/gossip", "{\"members\":[%s]}".formatted(member));
    responses.put(
        "/hints", "{\"targets\":[{\"target\":\"node-2\",\"waiting\":%d}]}".formatted(hints));
  }

  private static void awaitText(String selector, String text) throws Exception {
    browser.until(
        "document.querySelector('%s').textContent.includes('%s')".formatted(selector, text));
  }

  @Test
  void outageIsDrawnAndIsStillThereAfterAReload() throws Exception {
    awaitText("#views .good", "up");
    report(500, "down", 21);
    awaitText("#views td.bad", "failed");
    awaitText("#hints", "42 hints for node-2");
    awaitText("#phi", "phi of node-2");
    report(0, "up", 0);
    awaitText("#hints", "0 hints for node-2");
    browser.open(page.address());
    awaitText("#hints", "0 hints for node-2 (peak: 42)");
    awaitText("#phi", "threshold 12");
    browser.until(
        "document.querySelector('#phi [data-node=node-2]').getBBox().y < document.querySelector('.threshold').getBBox().y");
    assertThat(browser.faults()).isEmpty();
    browser.seen(390, true);
    browser.until("document.getElementById('phi').clientWidth < 390");
    assertThat(browser.faults()).isEmpty();
  }

  @Test
  void eachHeartbeatIsOneTickInItsSendersLane() throws Exception {
    world.tell("node-1", "heartbeat-received", "peer", "node-2");
    world.tell("node-3", "heartbeat-received", "peer", "node-2");
    world.tell("node-1", "heartbeat-received", "peer", "node-3");
    browser.until(
        "[...document.querySelectorAll('#beats .curve')].map(it => it.getAttribute('d').split('M').length - 1).join() === '0,2,1'");
    assertThat(browser.value("document.getElementById('news').textContent"))
        .doesNotContain("heartbeat");
  }

  @Test
  void sagaStopsWithItsNodeAndContinuesOnAnother() throws Exception {
    world.tell("node-2", "saga-started", "saga", "ada");
    world.tell("node-2", "step-done", "saga", "ada", "step", "charge");
    world.tell("node-2", "step-decided", "saga", "ada", "step", "ship");
    awaitText("#orders", "ada✓…running on node-2");
    world.crash("node-2");
    awaitText("#orders", "ada✓…stopped on node-2");
    world.tell("node-3", "step-refused", "saga", "ada", "step", "ship");
    world.tell("node-3", "compensation-done", "saga", "ada", "step", "charge");
    awaitText("#orders", "ada↶✕recovered on node-3");
    assertThat(browser.faults()).isEmpty();
  }

  @Test
  void stepThatACrashKeptOutOfTheTraceIsDoneOnceALaterOneIs() throws Exception {
    world.tell("node-2", "saga-started", "saga", "checkout:ada/1");
    world.tell("node-2", "step-decided", "saga", "checkout:ada/1", "step", "charge");
    world.tell("node-3", "step-done", "saga", "checkout:ada/1", "step", "ship");
    awaitText("#orders", "ada✓✓");
  }

  @Test
  void trafficIsSwitchedByClick() throws Exception {
    browser.click("Stop traffic");
    awaitText("#traffic", "Start traffic");
    assertThat(world.isIdle()).isTrue();
    browser.click("Start traffic");
    awaitText("#traffic", "Stop traffic");
    assertThat(world.isIdle()).isFalse();
  }
}
