package dev.troupe.scenarios.diagrams;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The generated parts of the patterns' pages. */
final class Pages {

  private Pages() {}

  /**
   * Checks the text between the comment that names the generator and the next comment {@code end}.
   * With {@code -Dtroupe.redraw=true}, replaces that text instead.
   */
  static void assertShows(String name, Class<?> generator, String drawn) throws IOException {
    Path page = Path.of("../../docs/patterns", name + ".md");
    var part =
        Pattern.compile("(?s)(?<=<!-- " + generator.getSimpleName() + " -->\n).*?(?=<!-- end -->)");
    var shown = part.matcher(Files.readString(page));
    assertThat(shown.find()).as("%s contains %s", page, part).isTrue();
    if (Boolean.getBoolean("troupe.redraw")) {
      Files.writeString(page, shown.replaceFirst(Matcher.quoteReplacement(drawn)));
    } else {
      assertThat(shown.group())
          .as("%s; update it with -Dtroupe.redraw=true", page)
          .isEqualTo(drawn);
    }
  }
}
