package dev.troupe.transactions.saga;

import java.util.Collection;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * The names of steps that run more than once: {@code charge#3} in the third round of a repetition,
 * and {@code reserve[0]} for the first element of a list. They are stored, and are part of
 * idempotency keys. A wait for a signal keeps its name, under which signals find it.
 */
@API(status = API.Status.INTERNAL)
public final class StepNames {
  private static final Pattern NAME =
      Pattern.compile("(.*?)(?:#(\\d{1,18}))?(?:\\[(\\d{1,9})])?", Pattern.DOTALL);

  private StepNames() {}

  static String inRound(String declared, long round) {
    return round == 1 || declared.startsWith(LocalStep.SIGNAL) ? declared : declared + "#" + round;
  }

  public static String forElement(String step, int index) {
    return step + "[" + index + "]";
  }

  /** Returns the name in the definition. */
  public static String declared(String step) {
    return parse(step).group(1);
  }

  public static long round(String step) {
    String round = parse(step).group(2);
    return round == null ? 1 : Long.parseLong(round);
  }

  public static OptionalInt element(String step) {
    String index = parse(step).group(3);
    return index == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(index));
  }

  /** Returns the name that a step has in its current round. */
  public static Optional<String> find(String declared, Collection<String> steps) {
    String prefix = declared + "#";
    return steps.contains(declared)
        ? Optional.of(declared)
        : steps.stream()
            .filter(it -> it.startsWith(prefix) && it.equals(inRound(declared, round(it))))
            .findFirst();
  }

  private static Matcher parse(String step) {
    Matcher name = NAME.matcher(step);
    if (!name.matches()) {
      throw new IllegalStateException("Every text matches " + NAME);
    }
    return name;
  }
}
