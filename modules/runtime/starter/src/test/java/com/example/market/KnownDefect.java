package com.example.market;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The checks that fail today, and that are therefore left out of the sweep. {@code
 * -Dtroupe.swarm.defects=NAME,NAME} or {@code =all} puts them back. Delete an entry with its fix:
 * {@code KnownDefectTest} fails once it no longer reproduces.
 */
enum KnownDefect {
  ;

  private enum Handling {
    /**
     * In a run with the first of the defect's features, the sweep counts the failure as reached
     * under the defect's name, and goes on.
     */
    COUNTED,
    /** The damage lasts, so the sweep does not enable the first of the defect's features. */
    AVOIDED
  }

  private final Handling handling;

  /** Matches a part of the failure's message. */
  final Pattern failure;

  /** A run with this seed and only these features reproduces the defect. */
  final long seed;

  final List<Enum<?>> features;

  KnownDefect(Handling handling, String failure, long seed, Enum<?>... features) {
    this.handling = handling;
    this.failure = Pattern.compile(failure);
    this.seed = seed;
    this.features = List.of(features);
  }

  boolean disables(Enum<?> feature) {
    return handling == Handling.AVOIDED && features.getFirst() == feature;
  }

  boolean explains(String message, Set<Feature> enabled) {
    return handling == Handling.COUNTED
        && enabled.contains(features.getFirst())
        && failure.matcher(message).find();
  }
}
