package dev.troupe.checkers.history;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.util.regex.Pattern;

/**
 * Reads a sequence of JSON objects, optionally in one array, with any line breaks. {@link Maps}
 * interprets them.
 */
final class JsonHistory implements Source {
  private static final String EXAMPLE =
      "An operation looks like {\"process\":3,\"type\":\"invoke\",\"f\":\"write\",\"value\":5}";
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .setNodeFactory(Numbers.JSON)
          .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
          // After an error, the rest of the input shows whether it was truncated.
          .disable(JsonParser.Feature.AUTO_CLOSE_SOURCE)
          // Python writes NaN and Infinity.
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS.mappedFeature())
          // Common in files that were edited by hand.
          .enable(JsonParser.Feature.ALLOW_COMMENTS)
          .enable(JsonParser.Feature.ALLOW_YAML_COMMENTS)
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA.mappedFeature());

  /** Matches Jackson's advice to programmers, which is removed from errors. */
  private static final Pattern ADVICE = Pattern.compile(": (enable `|expected close marker).*");

  private final Reader in;
  private final JsonParser values;
  private int line = 1;
  private boolean bad;

  JsonHistory(Reader in) throws IOException {
    this.in = in;
    this.values = JSON.createParser(in);
  }

  @Override
  public void read(HistoryBuilder into) throws IOException {
    try {
      JsonToken token = next();
      boolean isList = token == JsonToken.START_ARRAY;
      for (token = isList ? next() : token; isMore(token, isList); token = next()) {
        JsonNode op = JSON.readTree(values);
        Maps.add(op, line, EXAMPLE, into);
      }
      if (isList && next() != null) {
        throw new HistoryException(
            "unexpected content after the list of operations: a file must contain only one history");
      }
    } catch (JsonProcessingException e) {
      bad = true;
      throw new HistoryException(
          "no JSON (%s)".formatted(ADVICE.matcher(e.getOriginalMessage()).replaceFirst("")), e);
    }
  }

  private static boolean isMore(JsonToken token, boolean isList) {
    return token != null && !(isList && token == JsonToken.END_ARRAY);
  }

  /** Advances to the start of the next operation. */
  private JsonToken next() throws IOException {
    try {
      JsonToken token = values.nextToken();
      line = token == null ? line : values.currentTokenLocation().getLineNr();
      return token;
    } catch (JsonProcessingException e) {
      line = e.getLocation().getLineNr();
      throw e;
    }
  }

  @Override
  public int line() {
    return line;
  }

  /** An unclosed string fails at the next line feed, so trailing whitespace is ignored. */
  @Override
  public boolean isCut() throws IOException {
    if (!bad) {
      return false;
    }
    var rest = new StringWriter();
    values.releaseBuffered(rest);
    return rest.toString().isBlank() && new Text(in).isOver();
  }
}
