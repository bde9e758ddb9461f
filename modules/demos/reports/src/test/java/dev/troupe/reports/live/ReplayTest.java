package dev.troupe.reports.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.reports.html.Hostile;
import dev.troupe.reports.html.ReportInput;
import dev.troupe.reports.html.SampleRun;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayTest {

  private static final String MARKUP = "</script><img src=x onerror=alert(1)>$1\\u0041";

  /** No UTF-8 has it. */
  private static final String HALF = "\ud800";

  @TempDir Path folder;

  /** The leader is paused at 3 s for 5 s; another takes over at 5 s. */
  @Tag("slow")
  @Test
  void urlFragmentSelectsTheTime() throws Exception {
    assumeTrue(Browser.program().isPresent(), "apt-get install chromium");
    Path file = folder.resolve("replay.html");
    Replay.write(SampleRun.input(), file);
    try (var browser = new Browser(folder.resolve("profile"))) {
      String said = "document.getElementById('say').textContent";
      browser.open(URI.create(file.toUri() + "#side=twin&t=4.5"));
      browser.until(
          said + ".includes('node-1 is the leader') && " + said + ".includes('node-1 is paused')");
      assertThat(browser.faults()).isEmpty();
      browser.value("location.hash = '#t=6'");
      browser.until(said + ".includes('node-2 is the leader')");
      assertThat(browser.value("document.getElementById('link').hash"))
          .isEqualTo("#side=twin&t=6.000");
      browser.value("document.getElementById('on').click()");
      browser.until("+new URLSearchParams(location.hash.slice(1)).get('t') > 6");
      browser.value("document.querySelector('#sides button[value=pattern]').click()");
      browser.until("location.hash === '#side=pattern&t=0.000'");
    }
  }

  @Tag("slow")
  @Test
  void hostileStringsStayText() throws Exception {
    assumeTrue(Browser.program().isPresent(), "apt-get install chromium");
    ReportInput sample = SampleRun.input(10, MARKUP, MARKUP);
    var hostile =
        new ReportInput(
            sample.outcome(),
            MARKUP,
            List.of(MARKUP),
            MARKUP,
            Hostile.all(sample.pattern(), MARKUP + HALF),
            Optional.of(sample.twin().orElseThrow()));
    Path file = folder.resolve("replay.html");
    Replay.write(hostile, file);
    try (var browser = new Browser(folder.resolve("profile"))) {
      browser.open(URI.create(file.toUri() + "#t=10"));
      browser.until("document.getElementById('news').childElementCount > 0");
      assertThat(browser.value("document.querySelectorAll('img').length")).isEqualTo("0");
      assertThat(browser.value("document.getElementById('nodes').textContent")).contains(MARKUP);
    }
  }

  @Test
  void sameRunGivesTheSameBytesAndAMissingFolderIsReported() throws Exception {
    Replay.write(SampleRun.input(), folder.resolve("one.html"));
    Replay.write(SampleRun.input(), folder.resolve("other.html"));
    assertThat(folder.resolve("one.html")).hasSameBinaryContentAs(folder.resolve("other.html"));
    assertThat(Files.size(folder.resolve("one.html"))).isLessThan(1_000_000);
    assertThatThrownBy(() -> Replay.write(SampleRun.input(), folder.resolve("no/where.html")))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("where.html");
  }
}
