package dev.troupe.management.api;

import dev.troupe.text.NotUtf8Exception;
import dev.troupe.text.Utf8;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The decoded path and query of a request.
 *
 * @param path the segments; the root has one empty segment
 */
record Target(List<String> path, Map<String, String> query) {

  /**
   * @param raw the percent-encoded request target
   * @throws BadRequest if a part is not UTF-8 or is not a valid name
   */
  static Target parse(String raw) {
    String address = raw.startsWith("/") ? raw : withoutHost(raw);
    int mark = address.indexOf('?');
    String path = mark < 0 ? address : address.substring(0, mark);
    var segments = new ArrayList<String>();
    for (String segment : path.substring(1).split("/", -1)) {
      String text = decode("the path", segment);
      if (text.equals(".") || text.equals("..")) {
        throw new BadRequest(
            "the path: '%s' cannot be a name, because most clients treat it as a relative path segment"
                .formatted(text));
      }
      segments.add(text);
    }
    return new Target(segments, query(mark < 0 ? "" : address.substring(mark + 1)));
  }

  /** Proxies may send {@code http://host/path}. */
  private static String withoutHost(String raw) {
    int path = raw.indexOf('/', raw.indexOf("://") + 3);
    return path < 0 ? "/" : raw.substring(path);
  }

  private static Map<String, String> query(String raw) {
    var query = new LinkedHashMap<String, String>();
    for (String parameter : raw.split("&")) {
      if (!parameter.isEmpty()) {
        int is = parameter.indexOf('=');
        String name = word("a parameter's name", is < 0 ? parameter : parameter.substring(0, is));
        String value = is < 0 ? "" : word(name, parameter.substring(is + 1));
        if (query.putIfAbsent(name, value) != null) {
          throw new BadRequest(name + ": send this parameter only once");
        }
      }
    }
    return query;
  }

  private static String word(String name, String text) {
    return decode(name, text.replace('+', ' '));
  }

  private static String decode(String name, String text) {
    if (text.indexOf('%') < 0 && text.chars().allMatch(c -> c < 0x80)) {
      return text;
    }
    var bytes = new ByteArrayOutputStream(text.length());
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == '%') {
        bytes.write(hex(name, text, i + 1) * 16 + hex(name, text, i + 2));
        i += 2;
      } else {
        bytes.writeBytes(Character.toString(text.charAt(i)).getBytes(StandardCharsets.UTF_8));
      }
    }
    try {
      return Utf8.word(bytes.toByteArray());
    } catch (NotUtf8Exception e) {
      throw new BadRequest(
          "%s: '%s': %s. Percent-encode it as UTF-8".formatted(name, text, e.getMessage()));
    }
  }

  private static int hex(String name, String text, int at) {
    int digit = at < text.length() ? Character.digit(text.charAt(at), 16) : -1;
    if (digit < 0) {
      throw new BadRequest(
          "%s: '%s' has a %% without two digits after it: write %%25 for the sign itself"
              .formatted(name, text));
    }
    return digit;
  }
}
