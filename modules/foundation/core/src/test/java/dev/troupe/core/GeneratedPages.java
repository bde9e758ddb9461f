package dev.troupe.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The generated parts of the manual's pages. */
public final class GeneratedPages {

  private GeneratedPages() {}

  /** Checks the page of a pattern. */
  public static void assertShows(String name, Class<?> generator, String drawn) throws IOException {
    assertShows(Path.of("../../docs/patterns", name + ".md"), generator, drawn);
  }

  /**
   * Checks the text between the comment that names the generator and the next comment {@code end}.
   * With {@code -Dtroupe.redraw=true}, replaces that text instead.
   */
  public static void assertShows(Path page, Class<?> generator, String drawn) throws IOException {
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
