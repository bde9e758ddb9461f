package dev.troupe.harness.script;

import dev.troupe.core.settings.SettingsException;
import dev.troupe.simulation.fault.UserCodeFault;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The names that a script may use, by workload. Error messages list them in this order.
 *
 * @param ofClass returns those of the workload that a class defines, or throws a {@code
 *     SettingsException}
 */
public record Vocabulary(Map<String, Words> kinds, Function<String, Words> ofClass) {

  /** The fault that needs a workload with clients. */
  public static final String IDLE = "idle";

  /** The faults that only some workloads support. */
  static final List<String> WORKLOAD_FAULTS =
      Stream.concat(Stream.of(IDLE), Stream.of(UserCodeFault.values()).map(UserCodeFault::key))
          .toList();

  /**
   * Those of one kind.
   *
   * @param settings of the workload
   * @param checkers for {@code expect} and {@code must-break}
   * @param reached for {@code reached}
   * @param tracePoints for {@code when}
   * @param twins patterns that have a naive twin, for {@code of}
   * @param roles targets besides {@code node-N}
   * @param faults which of {@link #WORKLOAD_FAULTS} this workload supports
   * @param isUsers whether a user's class defines it. It may then have any trace events and any
   *     settings
   */
  public record Words(
      Map<String, Workload.Setting> settings,
      List<String> checkers,
      List<String> reached,
      List<String> tracePoints,
      List<String> twins,
      List<String> roles,
      List<String> faults,
      boolean isUsers) {

    public Words {
      settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
      checkers = List.copyOf(checkers);
      reached = List.copyOf(reached);
      tracePoints = List.copyOf(tracePoints);
      twins = List.copyOf(twins);
      roles = List.copyOf(roles);
      faults = List.copyOf(faults);
    }

    /** Creates the names of one of Troupe's own workloads. */
    public Words(
        Map<String, Workload.Setting> settings,
        List<String> checkers,
        List<String> reached,
        List<String> tracePoints,
        List<String> twins,
        List<String> roles,
        List<String> faults) {
      this(settings, checkers, reached, tracePoints, twins, roles, faults, false);
    }
  }

  public Vocabulary {
    kinds = Collections.unmodifiableMap(new LinkedHashMap<>(kinds));
  }

  /** Creates a vocabulary without classes. */
  public Vocabulary(Map<String, Words> kinds) {
    this(
        kinds,
        name -> {
          throw new SettingsException("the workload cannot be the class " + name);
        });
  }

  /** Returns whether a {@code kind} names a class. Troupe's own workloads are in kebab case. */
  public static boolean isClass(String kind) {
    return kind.matches("([\\w$]+\\.)+[\\w$]+|[A-Z][\\w$]*");
  }

  /**
   * Returns the names for this workload, or for all workloads if the script's is missing or
   * invalid.
   */
  Words of(Optional<String> kind) {
    return kind.map(it -> kinds.containsKey(it) ? kinds.get(it) : ofClass.apply(it))
        .orElseGet(
            () ->
                new Words(
                    Map.of(),
                    all(Words::checkers),
                    all(Words::reached),
                    all(Words::tracePoints),
                    all(Words::twins),
                    all(Words::roles),
                    all(Words::faults)));
  }

  private List<String> all(Function<Words, List<String>> words) {
    return kinds.values().stream().map(words).flatMap(List::stream).distinct().toList();
  }
}
