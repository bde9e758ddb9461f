package dev.troupe.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.Counterexample.Arrow;
import dev.troupe.checkers.Counterexample.Role;
import dev.troupe.checkers.Counterexample.Step;
import dev.troupe.checkers.history.Format;
import dev.troupe.checkers.history.HistoryFile;
import dev.troupe.cli.Troupe;
import dev.troupe.cli.support.Memory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code troupe check}: what it reads, says, writes and refuses. */
@Timeout(60)
class CheckCommandTest {

  private static final String SUBMITTED =
      """
      0 :invoke :submit {:invoice "a/1" :customer "Ada" :cents 5}
      0 :ok :submit nil
      """;
  private static final String READ = "1 :invoke :read-ledger nil\n";
  private static final String BOOKED =
      READ
          + "1 :ok :read-ledger {:due [] :booked [{:number 1 :invoice \"a/1\" :customer \"Ada\" :cents 5 :generation 1 :writer \"n1\"}]}\n";
  private static final String LOST = READ + "1 :ok :read-ledger {:due [] :booked []}\n";

  private static final Duration TOOK = Duration.ofMillis(1_234);

  @TempDir Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  // Verdicts

  @Test
  void validHistoryExitsWith0() throws IOException {
    assertThat(check(file(SUBMITTED + BOOKED), "--model", "every-invoice-once")).isZero();
    assertThat(out.toString().lines().toList())
        .hasSize(3)
        .satisfies(
            lines -> {
              assertThat(lines.get(0))
                  .isEqualTo(
                      "history:  %s (log), 4 operations in 2 calls by 2 processes"
                          .formatted(folder.resolve("history")));
              assertThat(lines.get(1))
                  .startsWith("verdict:  ✓ valid, checked against every-invoice-once");
            });
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void invalidHistoryExitsWith1AndShowsEvidence() throws IOException {
    assertThat(check(file(SUBMITTED + LOST), "--model", "every-invoice-once")).isEqualTo(1);
    assertThat(out.toString()).contains("✗ invalid", "a/1 acknowledged but not booked");
  }

  @Test
  void unknownVerdictExitsWith3AndSaysWhatIsMissing() throws IOException {
    assertThat(check(file(SUBMITTED), "--model", "every-invoice-once")).isEqualTo(3);
    assertThat(out.toString()).contains("? unknown", "never read");
  }

  @Test
  void onlyTheFirstTenPiecesOfEvidenceAreShown() {
    var evidence = IntStream.rangeClosed(1, 14).mapToObj(i -> "fault " + i).toList();
    var report =
        new CheckReport(
            "test", read("0 :invoke :a"), "m", CheckResult.broken("m", "bad", evidence), TOOK);
    assertThat(CheckReportText.of(report, false))
        .contains("fault 10\n", "and 4 more\n")
        .doesNotContain("fault 11");
  }

  @Test
  void ignoredLinesAreReported() throws IOException {
    check(file("hello\n:nemesis :info :start nil\n" + SUBMITTED), "--model", "every-invoice-once");
    assertThat(out.toString())
        .contains("ignored:  1 operations of the nemesis, 1 lines without an operation");
  }

  // Where histories come from

  @Test
  void standardInputIsReadToItsEnd() throws IOException {
    InputStream before = System.in;
    try {
      System.setIn(new ByteArrayInputStream((SUBMITTED + BOOKED).getBytes(StandardCharsets.UTF_8)));
      assertThat(check("-", "--model", "every-invoice-once")).isZero();
      assertThat(out.toString()).startsWith("history:  standard input (log), 4 operations");
      System.setIn(new ByteArrayInputStream(new byte[0]));
      assertThat(check("-", "--model", "every-invoice-once")).isEqualTo(2);
      assertThat(err.toString()).startsWith("troupe: standard input holds no operation");
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void explicitFormatOverridesDetection() throws IOException {
    String file = file(SUBMITTED + BOOKED);
    assertThat(check(file, "--model", "every-invoice-once", "--format", "log")).isZero();
    assertThat(check(file, "--model", "every-invoice-once", "--format", "json")).isEqualTo(2);
    assertThat(err.toString()).startsWith("troupe: " + file + ", line 1: 0 is no operation");
  }

  // Bad input

  @Test
  void unknownModelIsRejectedWithTheListOfAll() throws IOException {
    assertThat(check(file(SUBMITTED), "--model", "every-invoice")).isEqualTo(2);
    assertThat(err.toString().lines().toList())
        .startsWith(
            "troupe: there is no model 'every-invoice'; did you mean 'every-invoice-once'?; there are:")
        .containsAll(Models.lines())
        .endsWith("See: scripts/troupe check --help");
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void modelMustBeNamed() throws IOException {
    assertThat(check(file(SUBMITTED))).isEqualTo(2);
    assertThat(err.toString()).startsWith("troupe: choose a model with --model;");
  }

  @Test
  void meaninglessOptionsAreRejected() throws IOException {
    String file = file(SUBMITTED);
    assertThat(check(file, "--model", "every-invoice-once", "--format", "xml")).isEqualTo(2);
    assertThat(err.toString()).contains("json, edn or log, not 'xml'");
    for (String limit : List.of("soon", "0s", "-3s", "")) {
      err.getBuffer().setLength(0);
      assertThat(check(file, "--model", "every-invoice-once", "--time-limit=" + limit))
          .isEqualTo(2);
      assertThat(err.toString())
          .contains("give a duration above 0, such as 60s or 5m, not '" + limit);
    }
    assertThat(check(file, "--model", "every-invoice-once", "--time-limit", "500ms")).isEqualTo(3);
  }

  /** Sixty what? It was milliseconds once. */
  @Test
  void numbersWithoutTheirUnitAreRejected() throws IOException {
    String file = file(SUBMITTED);
    assertThat(check(file, "--model", "register", "--time-limit", "60")).isEqualTo(2);
    assertThat(err.toString()).contains("60 of what? Give the unit too: 60s, 60ms or 60m");
    assertThat(check(file, "--model", "register", "--memory-limit", "512")).isEqualTo(2);
    assertThat(err.toString()).contains("give a size with its unit, as 512m or 4g, not '512'");
    assertThat(check(file, "--model", "register", "--memory-limit", "9g")).isEqualTo(2);
    assertThat(err.toString()).contains("--memory-limit: at most 8g", "TROUPE_MEMORY=");
  }

  @Test
  void initialValueIsJsonOrEdnAndOnlyForModelsThatTakeOne() throws IOException {
    String file = file("0 :invoke :read nil\n0 :ok :read \"a\"\n");
    assertThat(check(file, "--model", "register")).isEqualTo(1);
    for (String value : List.of("a", "\"a\"", ":a", "'a'")) {
      assertThat(check(file, "--model", "register", "--initial", value)).as(value).isZero();
    }
    assertThat(check(file, "--model", "register", "--initial", "[1")).isEqualTo(2);
    assertThat(err.toString()).contains("give a value, as 0");
    for (String model : List.of("queue", "bank")) {
      assertThat(check(file, "--model", model, "--initial", "0")).isEqualTo(2);
      assertThat(err.toString())
          .contains(
              "%s always starts empty; the option applies to register, cas-register, registers, map"
                  .formatted(model));
    }
  }

  /** What a message advises to raise can be raised. */
  @Test
  void exhaustedSearchNamesTheFlagToRaise() throws IOException {
    var lines = new StringBuilder();
    for (int process = 0; process < 40; process++) {
      lines.append("%d :invoke :write %d\n".formatted(process, process));
    }
    for (int process = 0; process < 40; process++) {
      lines.append("%d :ok :write %d\n".formatted(process, process));
    }
    lines.append("0 :invoke :read nil\n0 :ok :read 99\n");
    String file = file(lines.toString());
    assertThat(check(file, "--model", "register", "--memory-limit", "100k")).isEqualTo(3);
    assertThat(out.toString()).contains("memory limit of 102,400 bytes", "raise that limit");
    assertThat(check(file, "--model", "register", "--time-limit", "1ms")).isEqualTo(3);
    assertThat(out.toString()).contains("gave up at the time limit");
  }

  @Test
  void historyThatWillNotFitIsRejectedEarlyWithTheRemedy() throws IOException {
    byte[] bytes = new byte[1000];
    try (var in =
        new ReadProgress(new ByteArrayInputStream(bytes), "big.edn", OptionalLong.of(1000))) {
      assertThat(in.readNBytes(250)).hasSize(250);
      assertThat(in.progress()).isEqualTo("reading big.edn, 25 %");
      in.look(300, 1600);
      assertThatThrownBy(() -> in.look(300L << 20, 1000L << 20))
          .isInstanceOf(Memory.TooLittleException.class)
          .hasMessageStartingWith("big.edn needs some 1500 MB of memory. Troupe has ")
          .hasMessageContaining("TROUPE_MEMORY=");
    }
  }

  /** Else a misspelt read would make a lossy set valid. */
  @Test
  void callsIgnoredByTheModelAreReported() throws IOException {
    String lines = "0 :invoke :add 1\n0 :ok :add 1\n0 :invoke :%s nil\n0 :ok :%<s #{}\n";
    assertThat(check(file(lines.formatted("read")), "--model", "set-bounds")).isEqualTo(1);
    assertThat(out.toString()).doesNotContain("ignored:");
    assertThat(check(file(lines.formatted("READ")), "--model", "set-bounds")).isEqualTo(3);
    assertThat(out.toString())
        .contains("ignored:  1 calls of READ, which set-bounds does not check");
  }

  @Test
  void missingOperationsAreReported() throws IOException {
    check(
        file(
            "{:index 0 :process 0 :type :invoke :f :read}{:index 5 :process 0 :type :ok :f :read}"),
        "--model",
        "register");
    assertThat(out.toString()).contains("missing:  4 operations");
  }

  @Test
  void filesThatCannotBeReadAreReported() {
    String missing = folder.resolve("missing").toString();
    assertThat(check(missing, "--model", "every-invoice-once")).isEqualTo(2);
    assertThat(err.toString()).startsWith("troupe: " + missing + ": there is no such file.");
    err.getBuffer().setLength(0);
    assertThat(check(folder.toString(), "--model", "every-invoice-once")).isEqualTo(2);
    assertThat(err.toString()).startsWith("troupe: " + folder + " cannot be read");
  }

  @Test
  void malformedHistoryIsRejectedWithItsLine() throws IOException {
    String file = file(SUBMITTED + "0 :ok :submit nil\n" + READ);
    assertThat(check(file, "--model", "every-invoice-once")).isEqualTo(2);
    assertThat(err.toString())
        .startsWith("troupe: " + file + ", line 3: process 0 completes submit but has nothing");
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void historyOfAnotherKindIsRejectedAndHelpIsReported() throws IOException {
    String file = file("0 :invoke :submit 3\n");
    assertThat(check(file, "--model", "every-invoice-once")).isEqualTo(2);
    assertThat(err.toString())
        .startsWith("troupe: " + file + " does not fit model every-invoice-once: ")
        .contains("--help");
  }

  @Test
  void filesThatCannotBeWrittenAreRejectedBeforeAnythingIsRead() {
    String nowhere = folder.resolve("nowhere/verdict").toString();
    for (String option : List.of("--json", "--html")) {
      err.getBuffer().setLength(0);
      assertThat(check("missing", "--model", "every-invoice-once", option, nowhere)).isEqualTo(2);
      assertThat(err.toString())
          .startsWith("troupe: %s %s: its folder does not".formatted(option, nowhere));
    }
  }

  // Files and text

  @Test
  void jsonHasTheVerdictAndItsPathIsPrinted() throws IOException {
    Path json = folder.resolve("verdict.json");
    check(file(SUBMITTED + LOST), "--model", "every-invoice-once", "--json", json.toString());
    JsonNode verdict = new ObjectMapper().readTree(json.toFile());
    assertThat(verdict.path("verdict").textValue()).isEqualTo("broken");
    assertThat(verdict.path("model").textValue()).isEqualTo("every-invoice-once");
    assertThat(verdict.path("calls").intValue()).isEqualTo(2);
    assertThat(verdict.path("evidence")).hasSize(1);
    assertThat(out.toString()).endsWith("json:     " + json.toAbsolutePath() + "\n");
  }

  @Test
  void htmlIsWrittenForAnyVerdictAndItsPathIsPrinted() throws IOException {
    Path html = folder.resolve("verdict.html");
    for (String text : List.of(SUBMITTED + LOST, SUBMITTED + BOOKED, SUBMITTED)) {
      out.getBuffer().setLength(0);
      check(file(text), "--model", "every-invoice-once", "--html", html.toString());
      assertThat(html).content().startsWith("<!DOCTYPE html>").contains("every-invoice-once");
      assertThat(out.toString()).endsWith("html:     " + html.toAbsolutePath() + "\n");
      Files.delete(html);
    }
  }

  /** Lines that are no operation shift the lines against the indices. */
  @Test
  void counterexampleNamesTheLinesOfTheFile() {
    HistoryFile file = read("x\n0 :invoke :write 1\nx\n7 :invoke :read nil\n");
    var calls = file.history().calls();
    Counterexample shown =
        new Counterexample(
            "Nobody wrote 1.",
            List.of(
                new Step(calls.get(0), "write\u001b 1", Role.EXPLAINED, OptionalInt.of(1)),
                new Step(calls.get(1), "read → 1", Role.CULPRIT, OptionalInt.empty())),
            List.of(new Arrow(0, 1, "it ended first")));
    CheckResult result =
        CheckResult.broken("m", "No good. Nobody wrote 1.", List.of("Nobody wrote 1.", "and more"))
            .shownBy(shown);
    var report = new CheckReport("test", file, "m", result, TOOK);
    assertThat(CheckReportText.of(report, false))
        .endsWith(
            """
            verdict:  ✗ invalid, checked against m in 1.2 s
                      No good. Nobody wrote 1.
                      and more
            shown by:
                      line 2     process 0   write\uFFFD 1  takes effect as number 1
                        before line 4: it ended first
                      line 4     process 7   read → 1  ← cannot be explained
            """);
    assertThat(CheckReportText.of(report, true)).contains("\u001b[31m✗ invalid\u001b[0m");
    assertThat(report.toJson())
        .contains(
            "\"line\" : 4", "\"role\" : \"culprit\"", "\"place\" : 1", "\"why\" : \"it ended");
  }

  @Test
  void helpListsEveryModelOnOneLine() {
    assertThat(check("--help")).isZero();
    assertThat(out.toString().lines()).containsAll(Models.lines());
    assertThat(out.toString()).contains("Exit codes: 0 valid, 1 invalid, 2 bad input, 3 unknown");
  }

  @Test
  void statusLineAppearsOnATerminalAndIsCleared() {
    try (var waiting = StatusLine.on(new PrintWriter(out), true, () -> "judging 3 calls")) {
      assertThat(out.toString()).isEmpty();
      waiting.show(Duration.ofMillis(2_400));
    }
    assertThat(out.toString()).isEqualTo("\r\u001b[Kjudging 3 calls, 2 s\r\u001b[K");
  }

  private static HistoryFile read(String log) {
    return HistoryFile.read(
        new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)),
        "test",
        Optional.of(Format.LOG));
  }

  private String file(String text) throws IOException {
    return Files.writeString(folder.resolve("history"), text).toString();
  }

  private int check(String... args) {
    var troupe = Troupe.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    return Troupe.execute(
        troupe, Stream.concat(Stream.of("check"), Stream.of(args)).toArray(String[]::new));
  }
}
