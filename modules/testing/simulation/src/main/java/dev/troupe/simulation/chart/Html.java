package dev.troupe.simulation.chart;

import static j2html.TagCreator.head;
import static j2html.TagCreator.html;
import static j2html.TagCreator.meta;
import static j2html.TagCreator.rawHtml;
import static j2html.TagCreator.style;
import static j2html.TagCreator.title;

import j2html.Config;
import j2html.rendering.FlatHtml;
import j2html.tags.DomContent;
import j2html.tags.Tag;
import j2html.tags.specialized.HtmlTag;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apiguardian.api.API;

/** Builds self-contained pages without scripts or network access. They are also well-formed XML. */
@API(status = API.Status.INTERNAL)
public final class Html {
  private Html() {}

  public static HtmlTag page(String title, DomContent body) {
    return html(
            head(
                meta().attr("charset", "utf-8"),
                meta().withName("viewport").withContent("width=device-width, initial-scale=1"),
                // Names and values come from clients. Even if one escaped as markup, it could not
                // run.
                meta()
                    .attr("http-equiv", "Content-Security-Policy")
                    .withContent("default-src 'none'; style-src 'unsafe-inline'"),
                title(Texts.clean(title) + " · Troupe"),
                style(rawHtml(css()))),
            body)
        .attr("lang", "en")
        .attr("xmlns", "http://www.w3.org/1999/xhtml");
  }

  /**
   * @throws UncheckedIOException naming the file if it cannot be written
   */
  public static void write(HtmlTag page, Path file) {
    write(text(page), file);
  }

  /**
   * @throws UncheckedIOException naming the file if it cannot be written
   */
  public static void write(String text, Path file) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the report %s cannot be written: %s. Name a folder that exists, is writable and has free space."
              .formatted(file, e.getMessage()),
          e);
    }
  }

  public static String text(HtmlTag page) {
    return "<!DOCTYPE html>\n" + xml(page);
  }

  public static String xml(Tag<?> element) {
    try {
      StringBuilder xml = new StringBuilder();
      element.render(FlatHtml.into(xml, Config.defaults().withEmptyTagsClosed(true)));
      return xml.append('\n').toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the SVG patterns that the style sheet refers to. */
  public static DomContent patterns() {
    return rawHtml(
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="0" height="0" class="defs" aria-hidden="true"><defs>\
        <pattern id="h-pause" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path class="h" d="M0 0v7"/></pattern>\
        <pattern id="h-crash" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path class="h" d="M0 0v7M0 0h7"/></pattern>\
        <pattern id="h-clock" width="7" height="7" patternUnits="userSpaceOnUse"><path class="h" d="M0 4h3"/></pattern>\
        <pattern id="h-disk" width="7" height="7" patternUnits="userSpaceOnUse"><path class="h" d="M4 0v3"/></pattern>\
        <pattern id="h-cut" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)"><path class="h" d="M0 0v5"/></pattern>\
        <pattern id="h-slow" width="6" height="6" patternUnits="userSpaceOnUse"><circle class="hd" cx="2" cy="2" r="1"/></pattern>\
        <linearGradient id="f-explained"><stop offset=".35" class="f-explained"/><stop offset="1" class="f-explained out"/></linearGradient>\
        <linearGradient id="f-culprit"><stop offset=".35" class="f-culprit"/><stop offset="1" class="f-culprit out"/></linearGradient>\
        <linearGradient id="f-context"><stop offset=".35" class="f-context"/><stop offset="1" class="f-context out"/></linearGradient>\
        </defs></svg>
        """);
  }

  /** Returns the style sheet of pages, including that of plots. */
  public static String css() {
    return css("plot.css") + css("report.css");
  }

  public static String css(String name) {
    try (InputStream css = Html.class.getResourceAsStream("/dev/troupe/web/" + name)) {
      return new String(css.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
