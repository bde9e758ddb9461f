package dev.troupe.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
        .doesNotContain("      > deadline", "Old words");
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

  @Test
  void partOfATokenDoesNotMatch() {
    var source = new JavaText("if (max == 10) { returnvalue = \"a b\"; }");
    assertThat(List.of("x == 10", "max == 1", "max =", "return value", "= \"ab\";"))
        .allMatch(part -> source.occurrences(new JavaText(part)) == 0);
    assertThat(source.occurrences(new JavaText("max\n==10"))).isOne();
  }

  @Test
  void textBlockHoldsNeitherCommentsNorCode() {
    var source = new JavaText("url = \"\"\"\n  http://a\n  count++;\n  \"\"\";\ncount++;\n}");
    assertThat(source.occurrences(new JavaText("url = \"\"\"\n  http://b"))).isZero();
    assertThat(source.occurrences(new JavaText("count ++;"))).isOne();
  }

  @Test
  void hunkCanBeginInsideATextBlock() {
    var source = new JavaText("url = \"\"\"\n  first\n  http://a\n  \"\"\"; // the URL\nuse(url);");
    var before = new JavaText("  http://a\n  \"\"\";\nuse(url);");
    var after = new JavaText("  http://b\n  \"\"\";\nuse(url);");
    assertThat(source.occurrences(before)).isOne();
    assertThat(source.replace(before, after))
        .hasToString("url = \"\"\"\n  first\n  http://b\n  \"\"\";\nuse(url);");
  }
}
