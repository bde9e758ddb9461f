package dev.troupe.reports.live;

import com.sun.net.httpserver.HttpExchange;
import dev.troupe.management.application.PageEndpoints;
import dev.troupe.simulation.chart.Html;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Serves the page's static files, and writes HTTP responses. */
final class Web {

  /** In dependency order. */
  static final List<String> SCRIPTS =
      List.of(
          "dom.js",
          "cluster.js",
          "lanes.js",
          "nodes.js",
          "news.js",
          "answers.js",
          "parts.js",
          "locks.js",
          "sagas.js",
          "patterns.js",
          "charts.js",
          "orders.js",
          "calls.js",
          "actors.js",
          "dashboard.js",
          "live.js");

  private Web() {}

  static boolean isFile(String path) {
    return path.equals("/")
        || path.equals("/live.css")
        || SCRIPTS.stream().anyMatch(script -> path.equals("/" + script));
  }

  static void file(HttpExchange request, String path) throws IOException {
    switch (path) {
      case "/" -> sendText(request, 200, "html", page());
      case "/live.css" -> sendText(request, 200, "css", style());
      default -> sendText(request, 200, "javascript", read(path.substring(1)));
    }
  }

  static String page() {
    return PageEndpoints.withVersion(read("live.html"));
  }

  static String style() {
    return Html.css() + read("live.css") + read("dashboard.css");
  }

  /** The files that the page of an application also uses are in the management module. */
  static String read(String name) {
    String path =
        Web.class.getResource("/dev/troupe/web/" + name) == null ? name : "/dev/troupe/web/" + name;
    try (InputStream in = Web.class.getResourceAsStream(path)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the query parameters. The last value of a repeated name wins. */
  static Map<String, String> query(HttpExchange request) {
    var query = new TreeMap<String, String>();
    String raw = request.getRequestURI().getRawQuery();
    for (String part : (raw == null ? "" : raw).split("&")) {
      String[] pair = part.split("=", 2);
      query.put(decoded(pair[0]), pair.length == 2 ? decoded(pair[1]) : "");
    }
    return query;
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  static void say(HttpExchange request, int status, String text) throws IOException {
    sendText(request, status, "plain", text);
  }

  private static void sendText(HttpExchange request, int status, String type, String text)
      throws IOException {
    send(
        request, status, "text/" + type + "; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
  }

  static void send(HttpExchange request, int status, String type, byte[] body) throws IOException {
    var headers = request.getResponseHeaders();
    headers.set("Content-Type", type);
    headers.set("Cache-Control", "no-store");
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set(
        "Content-Security-Policy", "default-src 'self'; img-src data:; frame-ancestors 'none'");
    request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    request.getResponseBody().write(body);
  }
}
