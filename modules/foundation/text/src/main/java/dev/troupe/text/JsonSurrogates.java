package dev.troupe.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * Lets Jackson read a field name with half of an emoji, as a truncated map key can have. Jackson
 * 2.21.10 rejects an unpaired surrogate there if it is escaped, but not the character itself.
 */
@API(status = API.Status.INTERNAL)
public final class JsonSurrogates {

  /** An escaped backslash is matched too, so that the text after it is not taken for an escape. */
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:\\\\|u([dD][89a-fA-F]\\p{XDigit}{2}))");

  private JsonSurrogates() {}

  /** Returns JSON with the same meaning, in which no surrogate is escaped. */
  public static String unescaped(String json) {
    if (!json.contains("\\ud") && !json.contains("\\uD")) {
      return json;
    }
    return ESCAPE
        .matcher(json)
        .replaceAll(
            it ->
                it.group(1) == null
                    ? Matcher.quoteReplacement(it.group())
                    : Character.toString(Integer.parseInt(it.group(1), 16)));
  }
}
