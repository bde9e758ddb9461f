package dev.troupe.checkers.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What looks like an operation is read as it was meant, or refused; a verdict hangs on it. */
class LookAlikesTest {
  private static final String ASKED = "0 :invoke :read nil\n1 :invoke :read nil\n";
  private static final String JSON = "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1, :ok, :read, 3",
        "1;:ok;:read;3",
        "\"1\",\"ok\",\"read\",\"3\"",
        "| 1 | :ok | :read | 3 |",
        "(1 :ok :read 3)",
        "1 -> :ok :read 3",
        "1 : ok : read 3",
        "1 ok read 3",
        "1 OK read 3",
        "INFO:1 :ok :read 3",
        "worker-1 :ok :read 3",
        "worker-2 :invoke :write 3",
        "\u0007" + "1 :ok :read 3",
        "１ ：ok ：read 3",
        "# 1 :ok :read 3",
        "// 1 :ok :read 3",
      })
  void aLineThatLooksLikeAnOperationIsRefusedAndNotSkipped(String line) {
    refused(ASKED + line + "\n0 :ok :read 3\n", "line 3: ", "looks like an operation", ":write 5");
  }

  @Test
  void otherLinesOfALogAreNoOperations() {
    HistoryFile file =
        read(
            ASKED
                + """
                12:00:00.123 INFO read 5 files
                200 OK GET /health
                8 of 9 ok, see below
                {:valid? true, :count 20, :ok-count 10, :info-count 0, :op {:process 1, :type :ok, :f :read}}
                """
                + "1 :ok :read 3\n");
    assertThat(file.other()).isEqualTo(4);
    assertThat(file.history().operations()).hasSize(3);
  }

  @Test
  void twoOperationsOnALineAreRejected() {
    refused(ASKED + "0 :ok :read 3 1 :ok :read 3\n", "line 3: ", "more than one operation");
    refused(ASKED + "0 :info :read nil 1 :ok :read 3\n", "line 3: ", "more than one operation");
  }

  /** Else the first word would be all that was written. */
  @Test
  void severalValuesAreRejected() {
    refused("0 :invoke :write two words\n", "line 1: ", "a text needs quotes");
    refused(ASKED + "0 :ok :read 3 4 5\n", "line 3: ", "a list [ ]");
    assertThat(last(read(ASKED + "0 :info :read nil Read timed out\n")).error())
        .isEqualTo(":read nil Read timed out");
  }

  /** A client with a name is no nemesis. */
  @Test
  void namedProcessIsRejectedUnlessItIsTheNemesis() {
    String final1 = ":process %s, :type :ok, :f :read, :value 3";
    for (String name : new String[] {":reader", "\"main\"", "\"0\"", "\" 0\"", "\"\""}) {
      refused("{" + final1.formatted(name) + "}", "line 1: ", "process must be a whole number");
    }
    refused(JSON + JSON.replace("0", "\"client-1\""), "line 2: ", "but is \"client-1\"");
    refused(ASKED + ":reader :ok :read 3\n", "line 3: ", "process must be a whole number");
    assertThat(read(JSON + JSON.replace("0", "\"Nemesis\"")).nemesis()).isEqualTo(1);
  }

  /** As tables, Lua and Python write them. */
  @Test
  void wholeNumberIsOneHoweverItIsWritten() {
    String written =
        "{\"process\":0.0,\"type\":\"invoke\",\"f\":\"write\",\"value\":%s,\"time\":%s}";
    var one = read(written.formatted("[1,{\"a\":-20}]", "1700000000000000000"));
    var same = read(written.formatted("[1.0,{\"a\":-2e1}]", "1.7E18"));
    assertThat(last(same)).isEqualTo(last(one));
    assertThat(last(read("0 :invoke :write 1.0\n"))).isEqualTo(last(read("0 :invoke :write 1\n")));
    assertThat(last(read(written.formatted("1.5", "0"))).value().doubleValue()).isEqualTo(1.5);
    assertThat(last(read(written.formatted("1e300", "0"))).value().doubleValue()).isEqualTo(1e300);
  }

  @Test
  void nanAndInfinityAreRead() {
    assertThat(last(read(JSON.replace("}", ",\"value\":NaN,\"took\":-Infinity}"))).value())
        .hasToString("\"NaN\"");
    refused(JSON.replace("0", "+1"), "plus signs). Fix the line");
  }

  /** Short ones too, which the parser has read to their end. */
  @Test
  void truncatedObjectIsReportedAsTruncated() {
    String cut = JSON + JSON.replace('0', '1').strip();
    for (int length = JSON.length() + 1; length < cut.length(); length++) {
      refused(
          cut.substring(0, length),
          "line 2: no JSON (Unexpected end-of-input",
          "The text ends there");
    }
  }

  private static Operation last(HistoryFile file) {
    return file.history().operations().getLast();
  }

  private static void refused(String text, String... said) {
    assertThatThrownBy(() -> read(text))
        .as(text)
        .isInstanceOf(HistoryException.class)
        .hasMessageStartingWith("test, ")
        .hasMessageContainingAll(said);
  }

  private static HistoryFile read(String text) {
    return HistoryFile.read(
        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "test", Optional.empty());
  }
}
