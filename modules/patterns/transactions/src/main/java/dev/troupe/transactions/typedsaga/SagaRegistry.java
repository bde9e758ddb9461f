package dev.troupe.transactions.typedsaga;

import com.typesafe.config.ConfigValueFactory;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.transactions.calls.NodeCalls;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.SpreadOrchestrator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** Starts the orchestrators of one node, and creates their handles. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class SagaRegistry {
  private static final String MAX_FEATURE_LEVEL = "troupe.replicated-log.max-feature-level";

  private final Placement placement;
  private final Map<String, VersionCheck> running = new TreeMap<>();
  private final Map<String, RecordedVersion> remote = new TreeMap<>();

  public SagaRegistry(Placement placement) {
    this.placement = placement;
  }

  /**
   * Starts an orchestrator, unless its name runs here.
   *
   * @param versions first the one for new sagas
   */
  public synchronized <T> Sagas<T> start(
      NodeCalls calls, Class<T> data, List<SagaDefinition> versions) {
    String name = versions.getFirst().name();
    var definitions = Definitions.starting(versions);
    var json = JsonValues.of(placement.system(), data);
    if (!running.containsKey(name)) {
      versions.forEach(it -> CheckedCode.checkForDroppedStages(placement.system(), it));
      versions.forEach(it -> new DefinitionRecord(placement.system(), it).declare(data));
      var check =
          new VersionCheck(
              placement, versions.stream().filter(it -> it.name().equals(name)).toList());
      var settings = settings(name, versions);
      placement.spread(
          "saga-" + name,
          it ->
              new SpreadOrchestrator(
                  SagaOwner.of(placement, it, calls, name, check), settings, definitions));
      running.put(name, check);
      check.run();
    }
    var own = versions.stream().filter(it -> it.name().equals(name)).toList();
    var repairs = new SagaRepairs(placement, name, own);
    var sagas = new Sagas<>(name, json, placement, running.get(name), repairs);
    var operator = new SagaOperator(sagas, repairs, placement, own);
    Handles.register(placement.system(), name, operator);
    DueWork.register(placement.system(), "the saga " + name, operator::outlook);
    return Handles.register(placement.system(), name, sagas);
  }

  public synchronized <T> Sagas<T> remote(String name, int version, Class<T> data) {
    if (version < 1) {
      throw new IllegalArgumentException(
          "saga %s: version = %d: use 1 or more".formatted(name, version));
    }
    placement.observe("saga-" + name);
    return new Sagas<>(
        name,
        JsonValues.of(placement.system(), data),
        placement,
        remote.computeIfAbsent(
            version + " " + name, any -> new RecordedVersion(placement, name, version)),
        new SagaRepairs(placement, name, List.of()));
  }

  private SagaSettings settings(String name, List<SagaDefinition> versions) {
    var config = placement.system().settings().config();
    var here = ConfigValueFactory.fromAnyRef("saga-" + name);
    for (SagaDefinition version : versions) {
      for (String participant : version.participants()) {
        config = config.withFallback(here.atPath("troupe.saga.owners." + participant));
      }
    }
    if (LocalStep.changesSteps(versions.getFirst())
        && config.getInt(MAX_FEATURE_LEVEL) < FeatureLevel.LEVEL_4) {
      throw SettingsException.of(
          config,
          MAX_FEATURE_LEVEL,
          "the saga %s uses forEach or repeatFrom, which need level 4".formatted(name));
    }
    return SagaSettings.from(config);
  }
}
