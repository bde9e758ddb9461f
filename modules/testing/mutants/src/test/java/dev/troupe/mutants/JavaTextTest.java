package dev.troupe.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JavaTextTest {

  private static final JavaText SOURCE =
      new JavaText(
          """
          /**
           * Returns whether the lease has expired: return now > deadline;
           */
          boolean expired(long now) { // "now" is group time
            return now
                > deadline;
          }

          String url = "http://a"; /* a */ int count = 1;
          """);

  @Test
  void hunkMatchesDespiteOtherCommentsAndLineBreaks() {
    var before =
        new JavaText(
            " * Old words.\n */\nboolean expired(long now) {\n  return now > deadline;\n}\n\n/**\n * Next");
    var after =
        new JavaText(" */\nboolean expired(long now) {\n  return false; // the bug\n}\n/**");
    assertThat(SOURCE.occurrences(before)).isOne();
    assertThat(SOURCE.replace(before, after).toString())
        .contains("Returns whether", "return false;", "String url")
        .doesNotContain("      > deadline", "the bug");
  }

  @Test
  void codeInsideACommentDoesNotMatch() {
    assertThat(SOURCE.occurrences(new JavaText("return now > deadline;"))).isOne();
    assertThat(SOURCE.occurrences(new JavaText("// only a comment"))).isZero();
  }

  @Test
  void slashesInsideAStringDoNotStartAComment() {
    assertThat(SOURCE.occurrences(new JavaText("url = \"http://a\"; int count"))).isOne();
    assertThat(SOURCE.occurrences(new JavaText("url = \"http://b\";"))).isZero();
  }
}
