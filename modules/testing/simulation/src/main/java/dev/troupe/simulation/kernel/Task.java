package dev.troupe.simulation.kernel;

import org.apiguardian.api.API;

/**
 * One step.
 *
 * @param host the owner of the step
 * @param kind its category in the trace, from a small set of words
 * @param subject its subject in the trace; the same in every run of a seed
 */
@API(status = API.Status.INTERNAL)
public record Task(Host host, String kind, CharSequence subject, Runnable body) {}
