package dev.troupe.simulation.chart;

import static j2html.TagCreator.rawHtml;

import j2html.tags.ContainerTag;
import java.util.Locale;
import org.apiguardian.api.API;

/** An SVG element. All external text passes through its methods, which escape it. */
@API(status = API.Status.INTERNAL)
public final class Svg extends ContainerTag<Svg> {
  private Svg(String name) {
    super(name);
  }

  public static Svg chart(double width, double height, String description) {
    return new Svg("svg")
        .attr("xmlns", "http://www.w3.org/2000/svg")
        .attr("viewBox", "0 0 " + px(width) + " " + px(height))
        .attr("role", "img")
        .attr("aria-label", Texts.clean(description));
  }

  public static Svg group(String style) {
    return new Svg("g").attr("class", style);
  }

  public static Svg rect(String style, double x, double y, double width, double height) {
    return new Svg("rect")
        .attr("class", style)
        .attr("x", px(x))
        .attr("y", px(y))
        .attr("width", px(Math.max(0, width)))
        .attr("height", px(Math.max(0, height)));
  }

  public static Svg circle(String style, double x, double y, double radius) {
    return new Svg("circle")
        .attr("class", style)
        .attr("cx", px(x))
        .attr("cy", px(y))
        .attr("r", px(radius));
  }

  public static Svg link(String target, Svg content) {
    return new Svg("a").attr("href", target).with(content);
  }

  public static Svg line(String style, double x1, double y1, double x2, double y2) {
    return path(style, "M%s %sL%s %s".formatted(px(x1), px(y1), px(x2), px(y2)));
  }

  public static Svg path(String style, String commands) {
    return new Svg("path").attr("class", style).attr("d", commands);
  }

  public static Svg text(String style, double x, double y, String text) {
    return new Svg("text")
        .attr("class", style)
        .attr("x", px(x))
        .attr("y", px(y))
        .withText(Texts.clean(text));
  }

  /** Embeds a style sheet, for a standalone image. */
  public static Svg style(String css) {
    return new Svg("style").with(rawHtml(css));
  }

  /** Positions a nested chart. */
  public Svg at(double x, double y, double width, double height) {
    return attr("x", px(x)).attr("y", px(y)).attr("width", px(width)).attr("height", px(height));
  }

  /** Adds a tooltip. */
  public Svg tip(String text) {
    return with(new Svg("title").withText(Texts.clean(text)));
  }

  /** Formats a coordinate with at most one decimal; more would only enlarge the file. */
  public static String px(double value) {
    double rounded = Math.round(value * 10) / 10.0;
    return rounded == Math.rint(rounded)
        ? Long.toString((long) rounded)
        : String.format(Locale.ROOT, "%.1f", rounded);
  }
}
