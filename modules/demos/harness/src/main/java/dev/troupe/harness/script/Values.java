package dev.troupe.harness.script;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses single values of a script. Each method returns empty for a value of another format. */
final class Values {
  private static final Pattern RATE = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)\\s*/\\s*(s|min)");
  // Twelve digits fit a long in every unit; a bare number would be read as milliseconds.
  private static final Pattern DURATION =
      Pattern.compile("-?\\d{1,12}(\\.\\d{1,9})?\\s*[a-zA-Zµ]+");

  private Values() {}

  static Optional<String> text(ConfigValue value) {
    return value.valueType() == ConfigValueType.STRING
        ? Optional.of((String) value.unwrapped())
        : Optional.empty();
  }

  static Optional<Integer> integer(ConfigValue value) {
    return number(value).filter(it -> it == it.intValue()).map(Double::intValue);
  }

  /** Like HOCON, it accepts a number in quotes. */
  static Optional<Double> number(ConfigValue value) {
    try {
      return Optional.of(value.atKey("it").getDouble("it"));
    } catch (ConfigException notANumber) {
      return Optional.empty();
    }
  }

  static Optional<List<Integer>> numbers(ConfigValue value) {
    return value instanceof ConfigList list
            && list.stream().allMatch(it -> integer(it).filter(n -> n >= 1).isPresent())
        ? Optional.of(list.stream().map(it -> integer(it).orElseThrow()).toList())
        : Optional.empty();
  }

  static Optional<Double> perSecond(ConfigValue value) {
    Matcher rate = RATE.matcher(text(value).orElse(""));
    if (!rate.matches()) {
      return Optional.empty();
    }
    double count = Double.parseDouble(rate.group(1));
    return Optional.of(rate.group(2).equals("s") ? count : count / 60).filter(some -> some > 0);
  }

  /** May be negative; the caller knows what it allows. */
  static Optional<Duration> duration(ConfigValue value) {
    if (!DURATION.matcher(text(value).orElse("")).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(value.atKey("it").getDuration("it"));
    } catch (ConfigException.BadValue e) {
      return Optional.empty();
    }
  }

  /** A value as it may be quoted in a message. */
  static String shown(ConfigValue value) {
    return switch (value.valueType()) {
      case STRING -> "'" + value.unwrapped() + "'";
      case OBJECT -> "an object";
      case LIST -> "a list";
      case NULL -> "null";
      case NUMBER, BOOLEAN -> value.unwrapped().toString();
    };
  }

  /** Returns a duration as scripts write it: {@code 1500ms}, {@code 5s}, {@code 1h}, {@code 3d}. */
  static String shown(Duration time) {
    if (time.toNanosPart() != 0) {
      return time.toMillis() + "ms";
    }
    if (time.isZero() || time.toMinutesPart() != 0 || time.toSecondsPart() != 0) {
      return time.toSeconds() + "s";
    }
    return time.toHoursPart() == 0 ? time.toDays() + "d" : time.toHours() + "h";
  }

  /** Returns settings on one line of HOCON, sorted by path: {@code { a.b = 1, c = "x" }}. */
  static String shown(Config settings) {
    return settings.entrySet().stream()
        .map(it -> it.getKey() + " = " + it.getValue().render(ConfigRenderOptions.concise()))
        .sorted()
        .collect(Collectors.joining(", ", "{ ", " }"));
  }
}
