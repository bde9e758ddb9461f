package dev.troupe.simulation.chart;

import static j2html.TagCreator.each;
import static j2html.TagCreator.li;
import static j2html.TagCreator.span;
import static j2html.TagCreator.ul;

import j2html.tags.DomContent;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A symbol of a chart with its meaning.
 *
 * @param shown whether the chart uses it
 * @param sign drawn in 28 by 20 pixels
 */
@API(status = API.Status.INTERNAL)
public record LegendEntry(boolean shown, Svg sign, String text) {

  public LegendEntry(Svg sign, String text) {
    this(true, sign, text);
  }

  /** Returns a legend of the entries that are shown. */
  public static DomContent list(List<LegendEntry> entries) {
    List<LegendEntry> some = entries.stream().filter(LegendEntry::shown).toList();
    return ul(each(some, entry -> li(icon(entry.sign()), span(Texts.clean(entry.text())))))
        .withClass("legend");
  }

  private static Svg icon(Svg sign) {
    return Svg.chart(28, 20, "").attr("width", "28").attr("height", "20").with(sign);
  }
}
