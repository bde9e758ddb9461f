package dev.troupe.transactions.saga;

import dev.troupe.transactions.saga.Saga.StepStanding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;

/** Shortens the steps of a {@link Saga.Standing}, so that it fits into one remote message. */
@API(status = API.Status.INTERNAL)
public final class Standings {
  /** A serialized step without its texts and its result. */
  static final int STEP_BYTES = 116;

  /** The rest of a frame of 256 KiB is for the saga's other fields, the added notes and Pekko. */
  static final int MAX_BYTES = 248 << 10;

  private Standings() {}

  /**
   * Omits the elements that do not fit, the least urgent first. {@link SagaSize} leaves space for
   * all other steps.
   */
  static List<StepStanding> withFewerElements(Facts data, List<StepStanding> steps) {
    int excess = excess(data, steps);
    if (excess <= 0) {
      return steps;
    }
    var candidates =
        steps.reversed().stream()
            .filter(it -> StepNames.element(it.name()).isPresent())
            .sorted(Comparator.comparingInt(Standings::urgency))
            .iterator();
    var omitted = new LinkedHashSet<String>();
    while (excess > 0 && candidates.hasNext()) {
      StepStanding element = candidates.next();
      omitted.add(element.name());
      excess -= bytes(element);
    }
    return steps.stream()
        .filter(it -> !omitted.contains(it.name()))
        .map(it -> it.name().startsWith(LocalStep.EACH) ? withOmissions(it, omitted) : it)
        .toList();
  }

  private static int urgency(StepStanding element) {
    return switch (element.status()) {
      case PENDING -> 0;
      case COMPENSATED -> element.note().isEmpty() ? 1 : 3;
      case DONE -> element.note().isEmpty() ? 2 : 4;
      case DOING, REFUSED, UNKNOWN, COMPENSATING, COMPENSATION_FAILED -> 4;
    };
  }

  private static StepStanding withOmissions(StepStanding list, Set<String> omitted) {
    String prefix = list.name().substring(LocalStep.EACH.length()) + "[";
    long count = omitted.stream().filter(it -> it.startsWith(prefix)).count();
    return count == 0
        ? list
        : noted(list, count + " elements are not shown, for lack of space", list.results());
  }

  /** Omits the last large results that do not fit. A choreography has no limit for their sum. */
  public static List<StepStanding> withFewerResults(Facts data, List<StepStanding> steps) {
    var shown = new ArrayList<>(steps);
    for (int i = shown.size() - 1; i >= 0 && excess(data, shown) > 0; i--) {
      if (SagaSize.isLarge(shown.get(i).results())) {
        shown.set(i, noted(shown.get(i), "its result is not shown, for lack of space", Facts.NONE));
      }
    }
    return List.copyOf(shown);
  }

  private static StepStanding noted(StepStanding it, String note, Facts results) {
    return new StepStanding(
        it.name(), it.participant(), it.status(), it.attempts(), it.since(), note, results);
  }

  private static int excess(Facts data, List<StepStanding> steps) {
    return SagaSize.inMessage(data) + steps.stream().mapToInt(Standings::bytes).sum() - MAX_BYTES;
  }

  private static int bytes(StepStanding step) {
    return STEP_BYTES
        + Facts.utf8(step.name())
        + Facts.utf8(step.participant())
        + Facts.utf8(step.note())
        + SagaSize.inMessage(step.results());
  }
}
