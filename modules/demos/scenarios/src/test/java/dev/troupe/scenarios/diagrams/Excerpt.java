package dev.troupe.scenarios.diagrams;

import dev.troupe.scenarios.diagrams.RunLog.Line;
import dev.troupe.time.hybrid.HybridTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds a sequence of steps in a {@link RunLog}, and draws its first occurrence. A step is a line:
 *
 * <pre>{@code
 * 0..5ms sent Merge $from node-2 unless event crashed => $from->>node-2: the write
 * }</pre>
 *
 * <p>The optional range is the time since the previous step. The text after it must begin a line of
 * the log: {@code *} is any text, and {@code $name} is a value that is the same in all steps and
 * differs from those of other names. No line since the previous step may match an {@code unless}.
 * The optional rest is Mermaid, where {@code $name.micros} and {@code $name.hybrid} format a
 * timestamp.
 *
 * <p>The log has no message contents, so use short ranges to tie a message to its cause.
 */
final class Excerpt {

  private static final Pattern STEP =
      Pattern.compile("(?:(\\d+)\\.\\.(\\d+)ms )?(.+?)(?: => (.+))?");
  private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)(\\.micros|\\.hybrid|)");

  private record Step(
      double min, double max, String wanted, List<String> forbidden, String drawing) {
    static Step parse(String line) {
      var parts = STEP.matcher(line);
      if (!parts.matches()) {
        throw new IllegalArgumentException("invalid step: '" + line + "'");
      }
      var texts = List.of(parts.group(3).split(" unless "));
      boolean timed = parts.group(1) != null;
      return new Step(
          timed ? Long.parseLong(parts.group(1)) / 1e3 : 0,
          timed ? Long.parseLong(parts.group(2)) / 1e3 : Double.POSITIVE_INFINITY,
          texts.getFirst(),
          texts.subList(1, texts.size()),
          parts.group(4) == null ? "" : "  " + parts.group(4) + "\n");
    }
  }

  private record Attempt(int step, int from, Map<String, String> values) {}

  private final Set<Attempt> tried = new HashSet<>();
  private final List<Step> steps;
  private final List<Line> log;

  private Excerpt(List<Step> steps, List<Line> log) {
    this.steps = steps;
    this.log = log;
  }

  /**
   * Returns the lines of a Mermaid sequence diagram.
   *
   * @throws AssertionError if the run does not contain these steps
   */
  static String draw(List<String> steps, List<Line> log) {
    var excerpt = new Excerpt(steps.stream().map(Step::parse).toList(), log);
    return excerpt
        .find(0, 0, Map.of())
        .orElseThrow(
            () ->
                new AssertionError("the run lacks the step: " + steps.get(excerpt.furthestStep())));
  }

  private int furthestStep() {
    return tried.stream().mapToInt(Attempt::step).max().orElseThrow();
  }

  private Optional<String> find(int index, int from, Map<String, String> values) {
    if (index == steps.size()) {
      String drawing = String.join("", steps.stream().map(Step::drawing).toList());
      return Optional.of(VARIABLE.matcher(drawing).replaceAll(name -> format(name, values)));
    }
    if (!tried.add(new Attempt(index, from, values))) {
      return Optional.empty();
    }
    Step step = steps.get(index);
    Pattern wanted = regex(step.wanted(), values);
    var forbidden = step.forbidden().stream().map(text -> regex(text, values)).toList();
    for (int i = from; i < log.size(); i++) {
      Line line = log.get(i);
      double delay = line.seconds() - log.get(Math.max(0, from - 1)).seconds();
      if (delay > step.max()) {
        break;
      }
      var match = wanted.matcher(line.text());
      if (delay >= step.min() && match.lookingAt()) {
        int next = i + 1;
        var found = bind(match, values).flatMap(bound -> find(index + 1, next, bound));
        if (found.isPresent()) {
          return found;
        }
      }
      if (forbidden.stream().anyMatch(it -> it.matcher(line.text()).lookingAt())) {
        break;
      }
    }
    return Optional.empty();
  }

  /** Adds the matched values, unless two names would then have the same one. */
  private static Optional<Map<String, String>> bind(MatchResult match, Map<String, String> values) {
    var bound = new HashMap<>(values);
    match.namedGroups().keySet().forEach(name -> bound.put(name, match.group(name)));
    return Set.copyOf(bound.values()).size() == bound.size()
        ? Optional.of(bound)
        : Optional.empty();
  }

  private static Pattern regex(String text, Map<String, String> values) {
    String literal = text.replaceAll("[\\[\\]{}().+?]", "\\\\$0").replace("*", ".*");
    return Pattern.compile(
        VARIABLE
            .matcher(literal)
            .replaceAll(
                variable -> {
                  String name = variable.group(1);
                  String value =
                      values.containsKey(name)
                          ? Pattern.quote(values.get(name))
                          : "(?<" + name + ">[\\w/-]+)";
                  return Matcher.quoteReplacement(value + "(?![\\w/-])");
                }));
  }

  /** Timestamps are shown as milliseconds within their minute. */
  private static String format(MatchResult variable, Map<String, String> values) {
    String value = values.get(variable.group(1));
    return switch (variable.group(2)) {
      case ".micros" -> Long.parseLong(value) / 1000 % 60_000 + " ms";
      case ".hybrid" -> {
        var time = new HybridTime(Long.parseLong(value));
        yield time.millis() % 60_000 + " ms, counter " + time.logical();
      }
      default -> value;
    };
  }
}
