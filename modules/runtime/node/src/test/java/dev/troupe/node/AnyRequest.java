package dev.troupe.node;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A request that a client may send, made from a line of {@code GET /}: most of its values are such
 * as the route wants, so that it gets far, and some are anything at all.
 */
record AnyRequest(String method, String path, byte[] body) {

  private static final Pattern LINE = Pattern.compile("([A-Z]+) ([^ ?,]+)[^{]*(\\{.*})?.*");
  private static final Pattern PARAMETER = Pattern.compile("[?&]([a-z_]+)=");
  private static final Pattern FIELD = Pattern.compile("\"([a-z_]+)\"");

  /** By the names that paths, questions and bodies have for them; as JSON. */
  private static final Map<String, List<String>> GOOD =
      Map.ofEntries(
          Map.entry("client", List.of("\"w\"")),
          Map.entry("sequence", List.of("1", "2", "3")),
          Map.entry("customer", List.of("\"Ada\"")),
          Map.entry("cents", List.of("1")),
          Map.entry("item", List.of("\"anvil\"")),
          Map.entry("count", List.of("1")),
          Map.entry("card", List.of("\"c\"")),
          Map.entry("address", List.of("\"1 Main Street\"")),
          Map.entry("by", List.of("\"ada\"")),
          Map.entry("reason", List.of("\"refunded\"")),
          Map.entry("key", List.of("\"k\"", "\"l\"")),
          Map.entry("decrees", List.of("\"k\"", "\"l\"")),
          Map.entry("groups", List.of("\"mailing\"")),
          Map.entry("gone", List.of("[\"node-9\"]")),
          Map.entry("quorum", List.of("{\"kind\":\"majority\"}")),
          Map.entry("limits", List.of("{}")),
          Map.entry("value", List.of("\"v\"")),
          Map.entry("expect", List.of("\"v\"", "null")),
          Map.entry("context", List.of("\"\"")),
          Map.entry("properties", List.of("{\"zone\":\"a\"}")),
          Map.entry("level", List.of("\"one\"", "\"all\"")),
          Map.entry("read", List.of("\"linearizable\"", "\"lease\"", "\"bounded:5s\"")),
          Map.entry("session", List.of("1")),
          Map.entry("state", List.of("\"parked\"")),
          Map.entry("after", List.of("\"w/1\"")),
          Map.entry("id", List.of("\"rent\"", "\"gift\"")),
          Map.entry("transfers", List.of("\"rent\"")),
          Map.entry("from", List.of("1", "\"ada\"")),
          Map.entry("to", List.of("\"bob\"")),
          Map.entry("owner", List.of("\"me\"")),
          Map.entry("ttl", List.of("60000")),
          Map.entry("leases", List.of("1", "2")),
          Map.entry("lease", List.of("1", "2", "0")),
          Map.entry("note", List.of("\"me\"")),
          Map.entry("wait", List.of("\"100ms\"")),
          Map.entry("permits", List.of("1")),
          Map.entry("delay", List.of("\"0s\"")),
          Map.entry("timeout", List.of("\"1s\"")),
          Map.entry("when", List.of("[]", "[{\"key\":\"k\",\"version\":1}]")),
          Map.entry("then", List.of("[{\"key\":\"k\",\"value\":\"v\"}]", "[{\"key\":\"k\"}]")),
          Map.entry("payload", List.of("\"mail Ada\"")),
          Map.entry("priority", List.of("5")),
          Map.entry("attempts", List.of("1", "2", "3")),
          Map.entry("job", List.of("1", "2")),
          Map.entry("kind", List.of("\"jobs\"", "\"views\"", "\"outboxes\"")),
          Map.entry("jobs", List.of("\"mails\"")),
          Map.entry("token", List.of("1", "2", "3")),
          Map.entry("per_second", List.of("100")),
          Map.entry("limit", List.of("1", "100")));

  private static final List<String> PIECES =
      List.of(
          "a",
          "1",
          " ",
          "/",
          "%",
          ".",
          "..",
          "\0",
          "\n",
          "\"",
          "\\",
          "é",
          "\ufffd",
          "\ufeff",
          "🎃",
          "\ud83c",
          "\udf83",
          "\udf83\ud83c",
          "node-1=9223372036854775807",
          "x".repeat(300));

  private static final List<String> NUMBERS =
      List.of(
          "0",
          "-1",
          "2147483648",
          "9223372036854775807",
          "-9223372036854775808",
          "9223372036854775808",
          "1e400",
          "0.5",
          "1" + "0".repeat(2000));

  /**
   * One for this line.
   *
   * @param line such as {@code PUT /registers/KEY?session=1&sequence=1 {"value"}}
   */
  static AnyRequest of(String line, RandomGenerator random) {
    var parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException("no method and path: " + line);
    }
    var path = new StringBuilder();
    String before = "";
    for (String part : parts.group(2).substring(1).split("/")) {
      String name = part.equals("NAME") ? before : part;
      path.append('/').append(part.matches("[A-Z]+") ? encoded(value(name, random)) : part);
      before = part;
    }
    String question =
        PARAMETER
            .matcher(line)
            .results()
            .filter(parameter -> random.nextInt(3) > 0)
            .map(it -> it.group(1) + "=" + encoded(value(it.group(1), random)))
            .collect(Collectors.joining("&"));
    String fields = parts.group(3) == null ? "" : parts.group(3);
    return new AnyRequest(
        parts.group(1),
        question.isEmpty() ? path.toString() : path + "?" + question,
        fields.isEmpty() ? new byte[0] : body(fields, random));
  }

  private static byte[] body(String fields, RandomGenerator random) {
    if (random.nextInt(20) == 0) {
      return bytes(anything(random, 3));
    }
    String object =
        FIELD
            .matcher(fields)
            .results()
            .filter(field -> random.nextInt(30) > 0)
            .map(field -> field.group() + ":" + value(field.group(1), random))
            .collect(Collectors.joining(",", "{", "}"));
    byte[] body = bytes(object);
    if (random.nextInt(20) == 0) {
      body[random.nextInt(body.length)] = (byte) random.nextInt(256);
    }
    return body;
  }

  private static byte[] bytes(String json) {
    return json.getBytes(StandardCharsets.UTF_8);
  }

  /** As JSON: one that fits the name, or anything. */
  private static String value(String name, RandomGenerator random) {
    var good = GOOD.getOrDefault(name.toLowerCase(Locale.ROOT), List.of());
    return good.isEmpty() || random.nextInt(4) == 0
        ? anything(random, 2)
        : good.get(random.nextInt(good.size()));
  }

  private static String anything(RandomGenerator random, int depth) {
    return switch (random.nextInt(depth > 0 ? 10 : 8)) {
      case 0 -> NUMBERS.get(random.nextInt(NUMBERS.size()));
      case 1 -> List.of("null", "true", "[]", "{}", "").get(random.nextInt(5));
      case 8 -> "[" + anything(random, depth - 1) + "]";
      case 9 -> "{" + text(random) + ":" + anything(random, depth - 1) + "}";
      default -> text(random);
    };
  }

  /** What is no ASCII is escaped: so half a character can be sent. */
  private static String text(RandomGenerator random) {
    var text = new StringBuilder();
    for (int pieces = random.nextInt(1, 5); pieces > 0; pieces--) {
      text.append(PIECES.get(random.nextInt(PIECES.size())));
    }
    return text.chars()
        .mapToObj(
            c ->
                c >= ' ' && c < 127 && c != '"' && c != '\\'
                    ? "" + (char) c
                    : "\\u%04x".formatted(c))
        .collect(Collectors.joining("", "\"", "\""));
  }

  /** In an address: a text without its quotes, and half a character as three bytes. */
  private static String encoded(String json) {
    String text = json.startsWith("\"") ? json.substring(1, json.length() - 1) : json;
    var plain = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == '\\') {
        plain.append((char) Integer.parseInt(text.substring(i + 2, i + 6), 16));
        i += 5;
      } else {
        plain.append(text.charAt(i));
      }
    }
    var bytes = new ByteArrayOutputStream();
    plain
        .codePoints()
        .forEach(
            point -> {
              if (point >= 0xd800 && point < 0xe000) {
                bytes.write(0xe0 | point >> 12);
                bytes.write(0x80 | point >> 6 & 63);
                bytes.write(0x80 | point & 63);
              } else {
                bytes.writeBytes(Character.toString(point).getBytes(StandardCharsets.UTF_8));
              }
            });
    var encoded = new StringBuilder();
    for (byte it : bytes.toByteArray()) {
      encoded.append(
          Character.isLetterOrDigit(it) && it > 0 ? "" + (char) it : "%%%02X".formatted(it & 255));
    }
    return encoded.toString();
  }

  @Override
  public String toString() {
    return "%s %s %s".formatted(method, path, new String(body, StandardCharsets.UTF_8));
  }
}
