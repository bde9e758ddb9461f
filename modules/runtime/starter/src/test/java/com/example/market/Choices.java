package com.example.market;

import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.EnvironmentFault;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Swarm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The features of one run.
 *
 * @param only the names of all enabled features, standard stages and faults; if empty, the seed
 *     chooses them
 */
record Choices(long seed, Swarm swarm, Optional<Set<String>> only) {
  private static final String FEATURES = "troupe.swarm.only";

  /** Returns the choices of the seed, as the system property modifies them. */
  static Choices of(long seed) {
    var known =
        Stream.<Enum<?>[]>of(
            Area.values(),
            Feature.values(),
            ClusterStage.values(),
            Fault.values(),
            EnvironmentFault.values(),
            Downstream.Poison.values(),
            Downstream.Site.values());

    var only = names(FEATURES, known.flatMap(Stream::of).map(Choices::nameOf).toList());
    return new Choices(seed, Swarm.of(seed), only);
  }

  static Choices of(long seed, List<? extends Enum<?>> features) {
    var names = Set.copyOf(features.stream().map(Choices::nameOf).toList());
    return new Choices(seed, Swarm.of(seed), Optional.of(names));
  }

  /**
   * Returns a run of one stage, with each of the variants in half of the seeds. Every tenth seed
   * runs the whole market, and the others one of the areas.
   */
  static Choices focused(
      long seed, Feature stage, List<? extends Enum<?>> variants, Area... areas) {
    var swarm = Swarm.of(seed);
    var chosen = variants.stream().filter(it -> swarm.enabled(nameOf(it), 0.5));
    Stream<Enum<?>> fixed =
        seed % 10 == 0 ? Stream.of(stage) : Stream.of(stage, swarm.pick("area", areas));
    return of(seed, Stream.concat(fixed, chosen).toList());
  }

  /** A quarter of the seeds have a reverted release, and a fifth a retry after ten days. */
  static Choices deploys(long seed) {
    var variants = EnumSet.range(Feature.ORDERED_SET, Feature.MANUAL_ROLLOUT);
    variants.addAll(List.of(Feature.FAST_FAILOVER, Feature.LOW_LIMITS, Feature.THIN_CLIENT));
    Area[] areas = seed % 5 == 1 ? new Area[] {Area.ONLY_CONSENSUS} : Area.values();
    var choices = focused(seed, Feature.DEPLOYS, List.copyOf(variants), areas);
    if (seed % 5 == 1 || seed % 20 == 0) {
      return choices.with(Feature.REVERTED_RELEASE);
    }
    return seed % 5 == 2 ? choices.with(Feature.RETRY_AFTER_TEN_DAYS) : choices;
  }

  private Choices with(Feature feature) {
    return new Choices(seed, swarm, only.map(it -> Immutables.plus(it, feature.name())));
  }

  /** Returns the numbers of the releases that {@link Feature#DEPLOYS} deploys, in order. */
  static List<Integer> releases(Swarm swarm) {
    return swarm.pick("releases", List.of(2, 1), List.of(2, 3, 2));
  }

  /** Every fourth seed has no fault. Odd seeds run the whole market, with its sagas and jobs. */
  static Choices repairs(long seed) {
    var features = new ArrayList<>(List.of(Feature.PEKKO_OPTIONS, Feature.NO_EXITS));
    var swarm = Swarm.of(seed);
    if (swarm.enabled("failover", 0.75)) {
      features.add(swarm.pick("profile", Feature.FAST_FAILOVER, Feature.SLOW_FAILOVER));
    }
    if (seed % 4 != 3) {
      features.add(Feature.UNEVEN_REPAIR);
    }
    if (seed % 2 == 0) {
      features.add(Feature.ONLY_ENTITIES);
    }
    return of(seed, features);
  }

  static Choices approvals(long seed) {
    var swarm = Swarm.of(seed);
    var variants =
        Stream.of(
                Feature.FAST_FAILOVER,
                Feature.LOW_LIMITS,
                Feature.THIN_CLIENT,
                Feature.CRASH_DURING_DEPLOY,
                Feature.MANUAL_ROLLOUT)
            .filter(it -> swarm.enabled(it.name(), 0.5));
    return of(
        seed,
        Stream.concat(
                Stream.of(Feature.MONTH_OF_DEPLOYS, Feature.APPROVALS, Feature.ONLY_ENTITIES),
                variants)
            .toList());
  }

  /** A quarter of the seeds have no fault, and a quarter only planned restarts and scaling. */
  static Choices payments(long seed) {
    var swarm = Swarm.of(seed);
    var features = EnumSet.of(Feature.PAYMENTS);
    if (swarm.enabled("minutes of latency", 0.2)) {
      features.add(Feature.MINUTES_OF_LATENCY);
    }
    if (swarm.enabled("large burst", 0.1)) {
      features.add(Feature.LARGE_BURST);
    } else if (swarm.enabled("chosen concurrency", 0.4)) {
      features.add(Feature.CHOSEN_CONCURRENCY);
    }
    if (seed % 4 == 1) {
      features.add(swarm.pick("change", Feature.PLANNED_RESTART, Feature.PLANNED_SCALING));
    } else if (seed % 4 > 1) {
      features.add(
          swarm.pick(
              "fault", Feature.KILLED_NODE, Feature.PARTITIONED_NODE, Feature.PROVIDER_ERRORS));
      EnumSet.range(Feature.PLANNED_RESTART, Feature.PROVIDER_ERRORS).stream()
          .filter(it -> swarm.enabled(it.name(), 0.2))
          .forEach(features::add);
    }
    // A disconnect at the timeout is a failed attempt, and so a fault.
    if ((seed % 4 > 1 || !features.contains(Feature.MINUTES_OF_LATENCY))
        && swarm.enabled("interruptible")) {
      features.add(Feature.INTERRUPTIBLE_CLIENT);
    }
    return of(seed, List.copyOf(features));
  }

  static Choices flowVersions(long seed) {
    var swarm = Swarm.of(seed);
    var variants =
        Stream.of(
                Feature.FAST_FAILOVER,
                Feature.LOW_LIMITS,
                Feature.THIN_CLIENT,
                Feature.CRASH_DURING_DEPLOY,
                Feature.MANUAL_ROLLOUT,
                Feature.PROVIDER_ERRORS)
            .filter(it -> swarm.enabled(it.name(), 0.35));
    return of(seed, Stream.concat(Stream.of(Feature.FLOW_VERSIONS), variants).toList());
  }

  static Choices shipments(long seed) {
    var swarm = Swarm.of(seed);
    var variants =
        Stream.of(Feature.LOW_LIMITS, Feature.CRASH_DURING_OUTAGE)
            .filter(it -> swarm.enabled(it.name(), 0.5));
    var fixed = Stream.of(Feature.SHIPMENTS, Feature.DOWNSTREAM_OUTAGE);
    return of(seed, Stream.concat(fixed, variants).toList());
  }

  static Choices restores(long seed) {
    var variants = EnumSet.range(Feature.BACKUP_UNDER_LOAD, Feature.CRASH_DURING_RESTORE);
    variants.addAll(
        List.of(
            Feature.FAST_FAILOVER, Feature.LOW_LIMITS, Feature.MISTAKE_RESTORES_ONLY_ON_VOTERS));
    return focused(seed, Feature.RESTORE, List.copyOf(variants), Area.values());
  }

  static Choices failingWork(long seed) {
    var variants = new ArrayList<Enum<?>>(List.of(Feature.LOW_LIMITS, Feature.BUSY_POISONED_KEY));
    variants.addAll(List.of(Downstream.Poison.values()));
    variants.addAll(List.of(Downstream.Site.values()));
    var usual = Swarm.of(seed).pick("stage", Feature.POISON_ITEMS, Feature.DOWNSTREAM_OUTAGE);
    return focused(
        seed,
        seed % 50 == 0 ? Feature.FULL_QUEUE : usual,
        variants,
        Area.ONLY_SAGAS,
        Area.ONLY_OUTBOX_AND_VIEW,
        Area.ONLY_COORDINATION);
  }

  private static Optional<Set<String>> names(String property, List<String> known) {
    String value = System.getProperty(property);
    if (value == null) {
      return Optional.empty();
    }
    List<String> names = value.equals("all") ? known : List.of(value.split(","));
    if (!known.containsAll(names)) {
      throw new IllegalArgumentException(
          "-D%s=%s: list some of %s".formatted(property, value, known));
    }
    return Optional.of(Set.copyOf(names));
  }

  Set<Feature> features() {
    var features = EnumSet.noneOf(Feature.class);
    var order = new ArrayList<>(List.of(Feature.values()));
    Collections.shuffle(order, swarm.random("the mistake"));
    for (Feature feature : order) {
      boolean isSecondMistake =
          feature.isMistake() && features.stream().anyMatch(Feature::isMistake);
      if (!isSecondMistake && enables(feature, feature.probability)) {
        features.add(feature);
      }
    }
    if (!features.contains(Feature.PAYMENTS) && !features.contains(Feature.FLOW_VERSIONS)) {
      features.add(Feature.CALM);
    }
    return features;
  }

  boolean enables(Enum<?> feature, double probability) {
    String name = nameOf(feature);
    return only.map(it -> it.contains(name)).orElseGet(() -> swarm.enabled(name, probability));
  }

  /** Some standard stages have the name of a fault. */
  private static String nameOf(Enum<?> feature) {
    return feature instanceof ClusterStage ? "STAGE_" + feature : feature.name();
  }
}
