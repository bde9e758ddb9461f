package dev.troupe.cli.check;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.checkers.history.Edn;
import dev.troupe.checkers.history.HistoryException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a value of a history: JSON, optionally with unquoted names, or EDN. */
final class ValueConverter implements ITypeConverter<JsonNode> {

  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(JsonParser.Feature.ALLOW_UNQUOTED_FIELD_NAMES)
          .enable(JsonParser.Feature.ALLOW_SINGLE_QUOTES);

  @Override
  public JsonNode convert(String text) {
    try {
      JsonNode value = JSON.readTree(text);
      return value.isMissingNode() ? edn(text) : value;
    } catch (JsonProcessingException e) {
      return edn(text);
    }
  }

  private static JsonNode edn(String text) {
    try {
      return Edn.value(text);
    } catch (HistoryException bad) {
      throw new TypeConversionException(
          "give a value, as 0, \"a\" or {x: 0}, not '%s' (%s)".formatted(text, bad.getMessage()));
    }
  }
}
