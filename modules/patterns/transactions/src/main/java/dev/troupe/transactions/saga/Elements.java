package dev.troupe.transactions.saga;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * A step for each element of a list. A preceding step stores the list as its result, which replaces
 * the declared step with one per element. So no later build has to compute the same list.
 */
@API(status = API.Status.INTERNAL)
public final class Elements {
  public static final int MAX_PER_SAGA = 1_000;

  private static final String ENTRY = "troupe:elements";

  /** The record separator, which JSON escapes. */
  private static final String SEPARATOR = "\u001e";

  private Elements() {}

  /**
   * Returns the result of the step that lists these elements.
   *
   * @throws IllegalArgumentException if they are too large
   */
  public static Facts result(List<String> json) {
    return Facts.of(ENTRY, String.join(SEPARATOR, json));
  }

  /** Returns the JSON of the elements; empty if the result is that of any other step. */
  public static Optional<List<String>> in(Facts result) {
    return result
        .find(ENTRY)
        .map(it -> it.isEmpty() ? List.of() : List.of(it.split(SEPARATOR, -1)));
  }

  /** Returns the JSON of the element of a step such as {@code reserve[0]}. */
  public static Optional<String> of(String step, Function<String, Facts> resultOf) {
    return StepNames.element(step).stream()
        .boxed()
        .findFirst()
        .flatMap(
            index -> {
              String list = LocalStep.EACH + step.substring(0, step.lastIndexOf('['));
              return resultOf.apply(list).find(ENTRY).map(it -> at(index, it));
            });
  }

  /** Splitting the list would copy all elements for each one. */
  private static String at(int index, String list) {
    int from = 0;
    for (int i = 0; i < index; i++) {
      from = list.indexOf(SEPARATOR, from) + 1;
    }
    int to = list.indexOf(SEPARATOR, from);
    return list.substring(from, to < 0 ? list.length() : to);
  }

  /** Returns the number of elements in all lists of a saga. */
  public static int count(Progress saga) {
    int count = 0;
    for (StepProgress step : saga.steps()) {
      count += in(step.results()).map(List::size).orElse(0);
    }
    return count;
  }

  static boolean areListedBy(Saga.StepDone event) {
    return event.step().startsWith(LocalStep.EACH) && event.results().has(ENTRY);
  }

  static List<StepProgress> expand(List<StepProgress> steps, Saga.StepDone listed) {
    String declared = listed.step().substring(LocalStep.EACH.length());
    int count = in(listed.results()).orElseThrow().size();
    var expanded = new ArrayList<StepProgress>();
    for (StepProgress step : steps) {
      if (!step.name().equals(declared)) {
        expanded.add(step);
        continue;
      }
      for (int i = 0; i < count; i++) {
        expanded.add(StepProgress.pending(StepNames.forElement(declared, i), listed.at()));
      }
    }
    return List.copyOf(expanded);
  }
}
