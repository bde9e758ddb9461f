package dev.troupe.transactions.saga;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The saga definitions of a node. A new saga uses the newest version of its definition, and a
 * running one keeps its own. So remove an old version only after its last saga has finished.
 */
public final class Definitions {

  private final TreeMap<String, TreeMap<Integer, SagaDefinition>> byName = new TreeMap<>();

  /** The version of new sagas, for the names where that is not simply the newest. */
  private final TreeMap<String, SagaDefinition> chosen = new TreeMap<>();

  /**
   * Collects definitions.
   *
   * @throws IllegalArgumentException if two have the same name and version
   */
  public static Definitions of(SagaDefinition... definitions) {
    var all = new Definitions();
    for (SagaDefinition definition : definitions) {
      var versions = all.byName.computeIfAbsent(definition.name(), name -> new TreeMap<>());
      if (versions.putIfAbsent(definition.version(), definition) != null) {
        throw new IllegalArgumentException(
            "saga %s: two definitions of version %d: raise one's version"
                .formatted(definition.name(), definition.version()));
      }
    }
    return all;
  }

  /** Collects definitions, of which new sagas use the first. */
  @API(status = API.Status.INTERNAL)
  public static Definitions starting(List<SagaDefinition> definitions) {
    var all = of(definitions.toArray(SagaDefinition[]::new));
    all.chosen.put(definitions.getFirst().name(), definitions.getFirst());
    return all;
  }

  Optional<SagaDefinition> forNewSagas(String name) {
    return Optional.ofNullable(byName.get(name))
        .map(versions -> chosen.getOrDefault(name, versions.lastEntry().getValue()));
  }

  Optional<SagaDefinition> newestWithStep(String name, String step) {
    return byName.getOrDefault(name, new TreeMap<>()).descendingMap().values().stream()
        .filter(it -> it.steps().contains(step))
        .findFirst();
  }

  Optional<SagaDefinition> find(String name, int version) {
    return Optional.ofNullable(byName.get(name)).map(versions -> versions.get(version));
  }

  /** Returns the participants of all definitions, sorted. */
  List<String> participants() {
    return byName.values().stream()
        .flatMap(versions -> versions.values().stream())
        .flatMap(definition -> definition.participants().stream())
        .distinct()
        .sorted()
        .toList();
  }
}
