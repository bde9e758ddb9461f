package dev.troupe.harness.script;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One object of a script. If a value is missing or invalid, the getter records a problem and
 * returns empty, so that parsing continues and finds further problems.
 */
record Section(String name, ConfigObject values, Problems problems) {
  /** Longer than any sensible run; keeps sums of durations far from overflow. */
  private static final Duration LONGEST = Duration.ofHours(24);

  private static final Duration YEAR = Duration.ofDays(366);

  Section {
    values = RenamedKeys.apply(values, problems);
  }

  ConfigOrigin origin() {
    return values.origin();
  }

  ConfigOrigin origin(String key) {
    return has(key) ? values.get(key).origin() : origin();
  }

  boolean has(String key) {
    return values.containsKey(key);
  }

  Section allow(Collection<String> keys) {
    for (String key : new TreeSet<>(values.keySet())) {
      if (!keys.contains(key)) {
        problems.unknown(values.get(key).origin(), "key in " + name, key, keys);
      }
    }
    return this;
  }

  boolean isList(String key) {
    return values.get(key) instanceof ConfigList;
  }

  Optional<String> text(String key, String wanted) {
    return read(key, wanted, Values::text);
  }

  /** A text that is one of the known names. */
  Optional<String> name(String key, String what, Collection<String> known) {
    Optional<String> text = text(key, "one of " + String.join(", ", known));
    return text.filter(it -> knows(origin(key), what, it, known));
  }

  Optional<Integer> count(String key) {
    String wanted = "a whole number, 1 or more";
    return read(key, wanted, v -> Values.integer(v).filter(number -> number >= 1));
  }

  Optional<Duration> duration(String key, boolean zeroAllowed) {
    String wanted =
        "a duration such as 500ms or 5s, %s and at most 24h"
            .formatted(zeroAllowed ? "not negative" : "above 0");
    return read(
        key,
        wanted,
        v ->
            Values.duration(v)
                .filter(time -> !time.isNegative() && time.compareTo(LONGEST) <= 0)
                .filter(time -> zeroAllowed || !time.isZero()));
  }

  /** Reads a change of the wall clock, forward or back. */
  Optional<Duration> shift(String key) {
    return clockChange(
        key, "a duration such as 30s, or -30s to go back, not 0", time -> !time.isZero());
  }

  /** Reads time that passes on the wall clock only. */
  Optional<Duration> skip(String key) {
    return clockChange(key, "a duration such as 3d, above 0", Duration::isPositive);
  }

  private Optional<Duration> clockChange(String key, String form, Predicate<Duration> allowed) {
    String wanted = form + " and at most 366d";
    return read(
        key,
        wanted,
        v -> Values.duration(v).filter(allowed).filter(t -> t.abs().compareTo(YEAR) <= 0));
  }

  /** Reads the rate of a clock. */
  Optional<Double> pace(String key) {
    String wanted = "a number from 0.1 to 10 other than 1, such as 1.05";
    return read(key, wanted, v -> Values.number(v).filter(n -> n >= 0.1 && n <= 10 && n != 1));
  }

  Optional<Section> section(String key) {
    String wanted = "an object in braces";
    return read(
        key,
        wanted,
        v ->
            v instanceof ConfigObject object
                ? Optional.of(new Section("'" + key + "'", object, problems))
                : Optional.empty());
  }

  Optional<List<ConfigValue>> list(String key, String wanted, int atLeast) {
    return read(
        key,
        wanted,
        v ->
            v instanceof ConfigList list && list.size() >= atLeast
                ? Optional.of(List.copyOf(list))
                : Optional.empty());
  }

  /** Reads a list of distinct names. If {@code known} is empty, any name is allowed. */
  List<String> names(String key, String what, Optional<List<String>> known, int atLeast) {
    String wanted = "a list of %ss%s".formatted(what, atLeast > 0 ? ", at least one" : "");
    List<String> names = new ArrayList<>();
    for (ConfigValue element : list(key, wanted, atLeast).orElse(List.of())) {
      fits(key, element, wanted, Values.text(element).filter(text -> !text.isBlank()))
          .filter(text -> known.isEmpty() || knows(element.origin(), what, text, known.get()))
          .ifPresent(
              text -> {
                if (names.contains(text)) {
                  problems.add(element.origin(), "'%s' names '%s' twice", key, text);
                }
                names.add(text);
              });
    }
    return names;
  }

  <T> Optional<T> read(String key, String wanted, Function<ConfigValue, Optional<T>> parser) {
    if (!has(key)) {
      problems.add(origin(), "%s needs '%s', %s", name, key, wanted);
      return Optional.empty();
    }
    return fits(key, values.get(key), wanted, parser.apply(values.get(key)));
  }

  private <T> Optional<T> fits(String key, ConfigValue value, String wanted, Optional<T> read) {
    if (read.isEmpty()) {
      problems.add(value.origin(), "'%s' must be %s, but is %s", key, wanted, Values.shown(value));
    }
    return read;
  }

  private boolean knows(ConfigOrigin at, String what, String text, Collection<String> known) {
    if (!known.contains(text)) {
      problems.unknown(at, what, text, known);
    }
    return known.contains(text);
  }
}
