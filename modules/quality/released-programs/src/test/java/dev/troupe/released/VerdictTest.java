package dev.troupe.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerdictTest {

  private static final String REFUND = "0.6.0 a.ShopTest#refunds\n  It kept the money.\n";

  @TempDir private Path folder;
  private Path release;

  @BeforeEach
  void oneOfTwoInvocationsFails() throws IOException {
    release = Files.createDirectories(folder.resolve("reports/0.6.0"));
    report(
        "a.ShopTest",
        """
        <testcase name="ships" classname="a.ShopTest"/>
        <testcase name="needsPostgres" classname="a.ShopTest"><skipped/></testcase>
        <testcase name="refunds(long)[1]" classname="a.ShopTest"><failure/></testcase>
        <testcase name="refunds(long)[2]" classname="a.ShopTest"/>
        """);
  }

  @Test
  void passesIfExactlyTheListedTestsFail() throws IOException {
    Verdict verdict = verdict("# A comment.\n\n" + REFUND);

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.summary())
        .containsExactly("0.6.0: 1 passed, 1 failed, 1 skipped; 1 listed as corrected");
  }

  @Test
  void unlistedFailureIsAProblem() throws IOException {
    assertThat(verdict("").problems()).singleElement().asString().contains("#refunds fails");
  }

  @Test
  void classThatCannotStartIsAProblem() throws IOException {
    report("a.CartTest", "<testcase name='' classname='a.CartTest'><error/></testcase>");

    assertThat(verdict(REFUND).problems()).singleElement().asString().contains("CartTest fails");
  }

  @Test
  void listedTestThatDoesNotFailIsAProblem() throws IOException {
    String others =
        """

        0.6.0 a.ShopTest#ships
          A reason.

        0.6.0 a.ShopTest#mistyped
          A reason.

        0.4.0 a.ShopTest#refunds
          A reason.
        """;

    assertThat(verdict(REFUND + others).problems())
        .satisfiesExactly(
            it -> assertThat(it).contains("#ships is listed, but passes"),
            it -> assertThat(it).contains("#mistyped is listed, but did not run"),
            it -> assertThat(it).contains("0.4.0", "no test of that release has run"));
  }

  @Test
  void selectedTestWithoutAResultIsAProblem() throws IOException {
    Files.write(
        release.resolve(Verdict.SELECTED),
        List.of("a/ShopTest", "a/ShopTest#ships", "a/ShopTest#crashesTheJvm"));

    assertThat(verdict(REFUND).problems())
        .singleElement()
        .asString()
        .contains("#crashesTheJvm was selected, but has no result");
  }

  @Test
  void releaseWithoutAPassedTestIsAProblem() throws IOException {
    Files.createDirectory(release.resolveSibling("0.5.0"));

    assertThat(verdict(REFUND).problems()).singleElement().asString().contains("0.5.0 has no test");
  }

  @Test
  void correctionNeedsAReason() {
    assertThatThrownBy(() -> verdict("0.6.0 a.ShopTest#refunds\n"))
        .hasMessageContaining("at '0.6.0 a.ShopTest#refunds'");
  }

  @Test
  void projectsListCanBeRead() throws IOException {
    assertThat(Correction.read(Path.of("corrections.txt"))).isNotEmpty().doesNotHaveDuplicates();
  }

  private void report(String type, String cases) throws IOException {
    Files.writeString(
        release.resolve("TEST-" + type + ".xml"), "<testsuite>" + cases + "</testsuite>");
  }

  private Verdict verdict(String list) throws IOException {
    Path file = Files.writeString(folder.resolve("corrections.txt"), list);
    return Verdict.of(folder.resolve("reports"), Correction.read(file));
  }
}
