package dev.troupe.core.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case edits the file into the shape that an earlier release had. */
class CompatibilityTest {
  enum Shipping {
    STANDARD,
    EXPRESS
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  sealed interface Payment {}

  record Card(long number) implements Payment {
    public boolean isTest() {
      return number == 0;
    }
  }

  record Line(int count, List<Line> parts) {}

  @JsonIgnoreProperties("fax")
  record Order(
      Map<String, Line> lines, Optional<String> coupon, Shipping shipping, Payment payment) {}

  private static final ActorTestKit KIT = ActorTestKit.create();

  private Path file;
  private String current;

  @BeforeEach
  void record(@TempDir Path folder) throws IOException {
    file = folder.resolve("new/types.txt");
    Compatibility.check(KIT.system(), file, Order.class);
    current = Files.readString(file);
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private String earlier(String now, String before) throws IOException {
    assertThat(current).contains(now);
    return Files.readString(
        Files.writeString(file, current.replace(now, before).replace("\n", "\r\n")));
  }

  @Test
  void newHelperMethodIsNoChange() throws IOException {
    String without = earlier(".payment|Card.test = derived\n", "");
    Compatibility.check(KIT.system(), file);

    assertThat(file).hasContent(without);
  }

  @ParameterizedTest
  @CsvSource({
    ".coupon = String, ''",
    ".shipping|EXPRESS = constant, ''",
    ".fax = ignored, .fax = String",
    "number = required long, number = required int",
    "version 1, version 0"
  })
  void safeChangeUpdatesTheFile(String now, String before) throws IOException {
    earlier(now, before);
    Compatibility.check(KIT.system(), file);

    assertThat(file).hasContent(current);
  }

  @ParameterizedTest
  @CsvSource({
    ".coupon, .voucher, Order.voucher was removed or renamed",
    ".lines[].count = required int, '', Order.lines[].count is new",
    "required int, required long, count changed from required long to required int",
    "@type, kind, Order.payment changed",
    "'.coupon = String\n.fax = ignored', .fax = String, add it in the next release",
    "EXPRESS, FAST, Order.shipping|FAST was removed",
    "|Card, |Cash, Order.payment|Cash was removed",
    ".coupon = String, .coupon = ignored, do not reuse its name",
    "'.coupon = String', '.coupon = String\n.free = derived', Order.free was removed or renamed",
    ".lines[].count = required int, .lines[].count = derived, changed from derived",
    "version 1, version 2, no longer reads version 2",
    "$Order, $Purchase, Purchase is no longer used",
    ".coupon = String, <<<<<<< HEAD, invalid line"
  })
  void unsafeChangeNamesTheFieldAndKeepsTheFile(String now, String before, String message)
      throws IOException {
    String recorded = earlier(now, before);

    assertThatThrownBy(() -> Compatibility.check(KIT.system(), file))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(message);
    assertThat(file).hasContent(recorded);
  }
}
