package dev.troupe.management.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The URL pattern of an endpoint.
 *
 * @param segments the path segments; one like {@code {key}} matches any non-empty segment
 * @param query an example value for each query parameter
 * @param required the query parameters that a request must have
 */
record PathTemplate(List<String> segments, Map<String, String> query, List<String> required) {

  /**
   * @param text such as {@code /registers/{key}?read=local}
   */
  static PathTemplate parse(String text) {
    int mark = text.indexOf('?');
    String path = mark < 0 ? text : text.substring(0, mark);
    var query = new LinkedHashMap<String, String>();
    var required = new ArrayList<String>();
    if (mark >= 0) {
      for (String parameter : text.substring(mark + 1).split("&")) {
        int is = parameter.indexOf('=');
        String name = parameter.substring(0, is);
        query.put(name, parameter.substring(is + 1).replace("!", ""));
        if (parameter.endsWith("!")) {
          required.add(name);
        }
      }
    }
    return new PathTemplate(List.of(path.substring(1).split("/", -1)), query, required);
  }

  /** Returns the path without its query, such as {@code /registers/{key}}. */
  String template() {
    return "/" + String.join("/", segments);
  }

  /** Returns the names of the path parameters. */
  List<String> names() {
    return segments.stream().filter(PathTemplate::isName).map(PathTemplate::name).toList();
  }

  private static boolean isName(String segment) {
    return segment.startsWith("{");
  }

  private static String name(String segment) {
    return segment.substring(1, segment.length() - 1);
  }

  /** Returns the path parameters by name, if the path matches. */
  Optional<Map<String, String>> match(List<String> path) {
    if (path.size() != segments.size()) {
      return Optional.empty();
    }
    var parts = new LinkedHashMap<String, String>();
    for (int i = 0; i < path.size(); i++) {
      String segment = segments.get(i);
      if (isName(segment) && !path.get(i).isEmpty()) {
        parts.put(name(segment), path.get(i));
      } else if (!segment.equals(path.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(parts);
  }

  /** Shows path parameters in capitals. */
  @Override
  public String toString() {
    var path = new ArrayList<String>();
    segments.forEach(
        segment -> path.add(isName(segment) ? name(segment).toUpperCase(Locale.ROOT) : segment));
    String parameters =
        query.entrySet().stream()
            .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
            .collect(Collectors.joining("&"));
    return "/" + String.join("/", path) + (parameters.isEmpty() ? "" : "?" + parameters);
  }
}
