package dev.troupe.cli.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.cli.Troupe;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.reports.live.Browser;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operator repairs the example shop. {@code -Dpictures=FOLDER} keeps the screenshots. */
@Tag("cluster")
@Timeout(90)
@TestMethodOrder(MethodOrderer.MethodName.class) // the first test's screenshot is in the manual
class OperatingTheShopTest {

  private static final String ODD_KEY = "<img src=x> \"é/%+?#";

  @TempDir static Path folder;
  private static ExampleShop shop;

  @BeforeAll
  @Timeout(120)
  static void start() throws Exception {
    shop = new ExampleShop(folder);
    await("^0", "journal status");
    await("serving", "view show sales");
    await("^0", "saga list");
    await("^0", "jobs dead-letters pickups");
  }

  @AfterAll
  static void stop() throws Exception {
    shop.close();
  }

  /** Returns the exit code and the output. */
  private static String as(String role, int node, String line, String... more) {
    var args = new ArrayList<>(List.of(line.split(" ")));
    args.addAll(
        List.of(
            line.startsWith("force") ? "--survivors" : "--node",
            shop.url(node),
            "--token-file",
            folder.resolve(role).toString()));
    args.addAll(List.of(more));
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    return Troupe.execute(Troupe.commandLine().setOut(out).setErr(out), args.toArray(String[]::new))
        + " "
        + text;
  }

  private static String troupe(String line, String... more) {
    String output = as("admin", 2, line, more);
    System.out.printf("$ troupe %s%n%s", line, output);
    return output;
  }

  /** Repeats a command until its output has the pattern, and returns the match. */
  private static String await(String pattern, String line, String... more)
      throws InterruptedException {
    while (true) {
      var found = Pattern.compile(pattern).matcher(troupe(line, more));
      if (found.find()) {
        return found.group();
      }
      TimeUnit.MILLISECONDS.sleep(500);
    }
  }

  private static String deadJob() throws InterruptedException {
    return await("(?<=\\n)\\d+(?= .*suspended)", "jobs dead-letters pickups");
  }

  private static String failingEvent() throws InterruptedException {
    return await("\\d+-\\d+(?=: .*CLOSED)", "view list");
  }

  /** Parks a saga, dead-letters a job and a receipt, and stops the view. */
  private static void outage(String order) throws Exception {
    shop.setBroken(true);
    assertThat(shop.orderAndReturn(order)).isEqualTo("PARKED");
    await("suspended", "outbox dead-letters receipts");
  }

  private static void awaitRepaired(String order, String state) throws InterruptedException {
    await("state: +" + state, "saga show", "return:" + order);
    await("pickups +0 +0 +0\\n", "jobs list");
    await("receipts +0 +0 +0\\n", "outbox list");
    await("sales +0 +0 +0\\n", "view list");
    await("EVENTS\\n.*serving.*\\n\\z", "view show sales");
  }

  private static void act(Browser browser, String label) throws Exception {
    browser.click(label);
    browser.value("document.getElementById('reason').value = 'sent by hand'");
    browser.click("Confirm");
    browser.until("!document.getElementById('dialog').open");
  }

  private static void sees(Browser browser, String section, String text) throws Exception {
    browser.until(
        "document.getElementById('%s')?.innerText.includes('%s')".formatted(section, text));
  }

  private static void signIn(Browser browser, String token) throws Exception {
    browser.value("document.getElementById('token').value = '%s'".formatted(token));
    browser.click("Use token");
  }

  private static void look(Browser browser, String name, int width, boolean dark) throws Exception {
    Path pictures = Path.of(System.getProperty("pictures", folder.toString()));
    browser.seen(width, dark);
    for (int screen = 0; screen < 3; screen++) {
      browser.value("scrollTo(0, %d * innerHeight)".formatted(screen));
      browser.picture(pictures.resolve("%s-%d.png".formatted(name, screen)));
    }
    assertThat(browser.faults()).isEmpty();
  }

  @Test
  void browserShowsAndRepairsEachFailure() throws Exception {
    assumeTrue(Browser.program().isPresent(), "apt-get install chromium");
    outage("o1");
    String job = deadJob();
    String event = failingEvent();
    assertThat(troupe("journal backup " + folder.resolve("monday.gz"))).startsWith("0");
    try (var browser = new Browser(folder.resolve("browser"))) {
      browser.open(URI.create(shop.url(2) + "/troupe/live"));
      sees(browser, "sagas", "Enter a valid token");
      signIn(browser, ExampleShop.READER);
      for (String section : List.of("sagas", "queues", "outboxes")) {
        sees(browser, section, "the mail account is suspended");
      }
      sees(browser, "views", "Retrying " + event);
      sees(browser, "members", "127.0.0.3");
      sees(browser, "journal", "leader, lag 0");
      sees(browser, "journal", "monday.gz, done");
      look(browser, "wide", 1200, false);
      browser.click("History of return:o1/1");
      sees(browser, "sagas", "requested");
      look(browser, "narrow", 390, true);
      browser.click("Resume return:o1/1");
      browser.click("Confirm");
      sees(browser, "failure", "needs the role admin");
      browser.click("Close");

      signIn(browser, ExampleShop.ADMIN);
      act(browser, "Drop %s of sales".formatted(event));
      shop.setBroken(false);
      act(browser, "Rebuild sales");
      act(browser, "Resume return:o1/1");
      act(browser, "Retry %s of pickups".formatted(job));
      act(browser, "Retry customer|ada of receipts");
      sees(browser, "sagas", "by the live page");
      sees(browser, "views", "Generation 2 is serving");
      awaitRepaired("o1", "completed");

      shop.orderLarge("1");
      sees(browser, "sagas", "waiting");
      browser.click("History of wholesale:large-1/1");
      sees(browser, "sagas", "condition for approval signal");
      sees(browser, "sagas", "earlier, confirm was refused");
      sees(browser, "sagas", "1 of wholesale version 1");
      look(browser, "waiting", 1200, false);
      act(browser, "Cancel wholesale:large-1/1");
      sees(browser, "sagas", "1 compensated");

      String markup = "<img src=x>/é";
      outage(markup);
      sees(browser, "queues", markup);
      browser.value("document.getElementById('state').value = 'parked'");
      browser.click("Find");
      browser.click("History of return:%s/1".formatted(markup));
      sees(browser, "sagas", "json: \"" + markup);
      assertThat(browser.value("document.images.length")).isEqualTo("0");
      act(browser, "Stop return:%s/1".formatted(markup));
      sees(browser, "sagas", "stopped by the live page");
      assertThat(browser.value("document.getElementById('sagas').innerText"))
          .doesNotContain("Stop", "Cancel", "Settle as undone");
      look(browser, "stopped", 1200, false);
      browser.click("Settle as done the step confirm of return:%s/1".formatted(markup));
      browser.value("document.getElementById('reason').value = 'sent by hand'");
      browser.value("document.getElementById('result').value = '7'");
      browser.click("Confirm");
      sees(browser, "failure", "an object of strings");
      browser.click("Close");
      act(browser, "Settle as done the step confirm of return:%s/1".formatted(markup));
      sees(browser, "sagas", "was settled as done");
      act(browser, "Abandon return:%s/1".formatted(markup));
      act(browser, "Drop %s of pickups".formatted(deadJob()));
      act(browser, "Drop customer|ada of receipts");
      shop.setBroken(false);
      awaitRepaired(markup, "abandoned");
    }
  }

  @Test
  void commandsShowAndRepairEachFailure() throws Exception {
    String saga = "return:" + ODD_KEY;
    outage(ODD_KEY);
    String job = deadJob();
    for (int node = 1; node <= 3; node++) {
      assertThat(as("read", node, "saga list --state parked")).contains(saga + "/1", "1 parked");
      assertThat(as("read", node, "jobs list")).containsPattern("pickups +1 +1 ");
      assertThat(as("read", node, "outbox show receipts --json")).contains("\"deadLetters\" : 1");
    }
    assertThat(troupe("saga versions")).containsPattern("return +1 +1\\n");
    assertThat(troupe("jobs list --after pickups")).startsWith("0").doesNotContain("pickups");
    assertThat(troupe("jobs show pickups")).contains("dead", ODD_KEY);
    assertThat(as("read", 1, "jobs drop pickups", job)).startsWith("1 troupe: 403");
    assertThat(troupe("jobs drop other", job)).startsWith("1 troupe: 404");
    assertThat(troupe("jobs retry pickups")).startsWith("2").contains("--all");
    assertThat(troupe("view show typo")).startsWith("1").contains("[sales]");
    assertThat(troupe("saga show typo:1")).startsWith("1").contains("[order, return, wholesale]");

    assertThat(troupe("view drop sales", failingEvent())).isEqualTo("0 dropped\n");
    shop.setBroken(false);
    assertThat(troupe("view rebuild sales")).startsWith("0");
    assertThat(troupe("saga stop --reason checking", saga)).startsWith("0");
    assertThat(troupe("saga show", saga))
        .contains("settle ID confirm done", "resume ID")
        .doesNotContain("stop ID", "undone");
    assertThat(troupe("saga settle --reason lost", saga, "confirm", "undone"))
        .startsWith("1")
        .contains("'confirm' as done");
    assertThat(troupe("saga settle --reason phoned", saga, "confirm", "done")).startsWith("0");
    assertThat(troupe("saga resume --by ada", saga)).startsWith("0");
    assertThat(troupe("jobs retry pickups", job)).isEqualTo("0 redriven: 1\n");
    assertThat(troupe("outbox retry receipts --all")).isEqualTo("0 redriven: 1\n");

    awaitRepaired(ODD_KEY, "completed");
    assertThat(troupe("saga history", saga))
        .containsSubsequence("started", "refused", "parked", "done", "by ada", "completed");
    assertThat(troupe("saga cancel --reason late", saga)).startsWith("1 troupe: 409");
  }

  @Test
  void commandsWorkOnLocksTheStoreAndTheJournal() throws Exception {
    CoordinationService.get(shop.system())
        .withLock("night/ly", Duration.ofSeconds(30), held -> new CompletableFuture<>());
    await("night/ly +1 +0", "lock list");
    assertThat(troupe("lock list --after night/ly")).startsWith("0").doesNotContain("night");
    assertThat(troupe("lock revoke", await("(?<=lease )\\d+", "lock show night/ly")))
        .isEqualTo("0 revoked\n");
    assertThat(troupe("lock acquire night/ly --wait 30s", "--", "true")).startsWith("0");

    await("^0", "store put carts/ada 3");
    assertThat(troupe("store get carts/ada --json")).contains("\"values\" : [ \"3\"");
    assertThat(troupe("store hints")).startsWith("0");
    assertThat(troupe("force-new-cluster --gone 127.0.0.3")).startsWith("1 troupe: rejected");
  }

  /** The large values fill a replica's page, and some partitions have no replica on the node. */
  @Test
  void storeListsEveryKeyOnceWithoutTheDeletedOnes() throws Exception {
    var expected = new ArrayList<String>();
    for (int i = 10; i < 30; i++) {
      await("^0", "store put list/" + i, "x".repeat(30_000));
      expected.add("list/" + i);
    }
    String deleted = expected.remove(3);
    String context =
        as("read", 2, "store get", deleted).replaceFirst("(?s).*context: +(\\S+).*", "$1");
    assertThat(troupe("store delete --level all", "--context", context, deleted)).startsWith("0");

    var listed = new ArrayList<String>();
    int pages = 0;
    for (String after = "list/"; !after.isEmpty(); pages++) {
      var page =
          new ObjectMapper().readTree(troupe("store list --json", "--after", after).substring(2));
      page.path("keys").forEach(key -> listed.add(key.asText()));
      after = page.path("next").asText("");
    }
    assertThat(listed).isEqualTo(expected);
    assertThat(pages).isGreaterThan(1);
  }

  @Test
  void skippedStepIsNotShownAsDone() throws Exception {
    shop.orderSmall(1);
    String steps =
        "(?s)condition for approval signal +not-met.*approval signal +skipped.*result +done";
    await(steps, "saga show wholesale:small-1");
    await(steps, "saga history wholesale:small-1");
  }

  @Test
  void signalReachesASagaAndAnIdThatFitsTwoIsRefused() throws Exception {
    shop.orderLarge("3");
    shop.orderLarge("3/1");
    await("(?s)large-3/1 .*large-3/1/1 ", "saga list --state waiting");

    assertThat(troupe("saga cancel wholesale:large-3/1 --reason fraud"))
        .startsWith("2")
        .contains("fits two sagas");
    assertThat(troupe("saga signal wholesale:large-3 approval true")).isEqualTo("0 accepted\n");
    await("state: +completed", "saga show wholesale:large-3");
    assertThat(troupe("saga cancel wholesale:large-3/1/1 --reason fraud")).startsWith("0");
    await("state: +compensated", "saga show wholesale:large-3/1/1");
    assertThat(troupe("saga resume --all")).isEqualTo("0 resumed: 0\n");
  }

  @Test
  void waitingSagaIsShownAndCancelled() throws Exception {
    shop.orderLarge("2");
    await(
        "(?s)waits for approval signal.*condition for approval signal +done.*approval signal +waiting.*result +pending",
        "saga show wholesale:large-2");
    assertThat(troupe("saga cancel wholesale:large-2 --by ada --reason fraud")).startsWith("0");
    await(
        "(?s)approval signal +waiting.*ada: fraud.*reserve +compensated",
        "saga history wholesale:large-2");
  }
}
