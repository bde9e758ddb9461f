package dev.troupe.cli.support;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import java.time.Duration;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a positive duration with a unit, as in scripts: {@code 60s}, {@code 5m}, {@code 500ms}.
 */
public final class DurationConverter implements ITypeConverter<Duration> {

  private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");

  // Twelve digits fit a long in every unit.
  private static final Pattern DURATION = Pattern.compile("\\d{1,12}(\\.\\d{1,9})?\\s*[a-zA-Zµ]+");

  @Override
  public Duration convert(String text) {
    if (NUMBER.matcher(text).matches()) {
      throw new TypeConversionException(
          "%s of what? Give the unit too: %ss, %sms or %sm".formatted(text, text, text, text));
    }
    if (DURATION.matcher(text).matches()) {
      try {
        Duration limit = ConfigValueFactory.fromAnyRef(text).atKey("limit").getDuration("limit");
        if (limit.isPositive()) {
          return limit;
        }
      } catch (ConfigException e) {
        // reported below
      }
    }
    throw new TypeConversionException(
        "give a duration above 0, such as 60s or 5m, not '" + text + "'");
  }
}
