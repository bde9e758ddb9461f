package dev.troupe.cli.detector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.Troupe;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DetectorReplayTest {

  private static final Path SAMPLE = Path.of("../patterns/membership/samples/jittery.txt");

  @TempDir Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int replay(String... args) {
    var troupe = Troupe.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    var all = new ArrayList<>(List.of("detector", "replay"));
    all.addAll(List.of(args));
    return Troupe.execute(troupe, all.toArray(String[]::new));
  }

  @Test
  void sampleIsReplayedToEveryDetectorAndPlotted() throws IOException {
    Path page = folder.resolve("page.html");
    assertThat(replay(SAMPLE.toString(), "--html", page.toString())).isZero();
    assertThat(out.toString())
        .contains("1,492 arrivals")
        .contains("phi, normal")
        .contains("phi, exponential")
        .contains("Pekko's own")
        .contains("fixed timeout")
        .contains(page.toString());
    assertThat(Files.readString(page)).contains("mistakes per hour").contains("threshold 8");
  }

  @Test
  void acceptablePauseDelaysDetection() {
    Path page = folder.resolve("page.html");
    assertThat(replay(SAMPLE.toString(), "--acceptable-pause", "2s", "--html", page.toString()))
        .isZero();
    assertThat(out.toString()).contains("tolerate a pause of 2000 ms");
  }

  @Test
  void badInputIsRejectedNamingWhatToDo() throws IOException {
    Path file = folder.resolve("beats");
    String page = folder.resolve("page.html").toString();
    Files.writeString(file, "1\n2\nthree\n");
    assertThat(replay(file.toString(), "--html", page)).isEqualTo(2);
    assertThat(err.toString()).contains(file.toString()).contains("line 3: 'three'");
    Files.writeString(file, "1\n\u001b[32m2\n");
    assertThat(replay(file.toString(), "--html", page)).isEqualTo(2);
    assertThat(err.toString()).contains("line 2: '\ufffd[32m2'");
    assertThat(replay(folder.resolve("nowhere").toString(), "--html", page)).isEqualTo(2);
    assertThat(err.toString()).contains("there is no such file");
    Files.write(file, new byte[] {(byte) 0xff, (byte) 0xfe, 0});
    assertThat(replay(file.toString(), "--html", page)).isEqualTo(2);
    assertThat(err.toString()).contains("not UTF-8 text: it is UTF-16");
    assertThat(replay(file.toString(), "--acceptable-pause", "-1s", "--html", page)).isEqualTo(2);
    assertThat(replay(file.toString(), "--html", folder.resolve("no/page").toString()))
        .isEqualTo(2);
    assertThat(folder.resolve("page.html")).doesNotExist();
  }

  /** Read as milliseconds, times in seconds would make every detector look perfect. */
  @Test
  void arrivalsInAnotherUnitAreNeverTakenForMilliseconds() throws IOException {
    String page = folder.resolve("page.html").toString();
    Path file = folder.resolve("beats");
    Map<String, Double> units = Map.of("s", 1.0, "ms", 1e3, "us", 1e6, "ns", 1e9);
    for (String unit : units.keySet()) {
      var lines = new StringBuilder("\uFEFF");
      for (int beat = 0; beat < 100; beat++) {
        double seconds = 1_000_000 + beat * 0.5 + beat % 7 * 0.01;
        lines.append("%.5f\n".formatted(seconds * units.get(unit)));
      }
      Files.writeString(file, lines);
      err.getBuffer().setLength(0);
      assertThat(replay(file.toString(), "--html", page)).isEqualTo(unit.equals("ms") ? 0 : 2);
      assertThat(err.toString()).contains(unit.equals("ms") ? "" : "unit");
      out.getBuffer().setLength(0);
      assertThat(replay(file.toString(), "--unit", unit, "--html", page)).isZero();
      assertThat(out.toString()).contains("100 arrivals over 49.5 s, 500.1 ms apart");
    }
    assertThat(replay(file.toString(), "--unit", "min", "--html", page)).isEqualTo(2);
    assertThat(err.toString()).contains("s, ms, us or ns, not 'min'");
  }
}
