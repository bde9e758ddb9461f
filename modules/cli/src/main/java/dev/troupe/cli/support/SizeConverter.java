package dev.troupe.cli.support;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a positive size with a unit: {@code 512m}, {@code 4g}. */
public final class SizeConverter implements ITypeConverter<Long> {

  private static final Pattern SIZE = Pattern.compile("\\d{1,12}(\\.\\d{1,9})?\\s*[a-zA-Z]+");

  @Override
  public Long convert(String text) {
    if (SIZE.matcher(text).matches()) {
      try {
        long bytes = ConfigValueFactory.fromAnyRef(text).atKey("size").getBytes("size");
        if (bytes > 0) {
          return bytes;
        }
      } catch (ConfigException e) {
        // reported below
      }
    }
    throw new TypeConversionException(
        "give a size with its unit, as 512m or 4g, not '" + text + "'");
  }
}
