package dev.troupe.simulation.pekko;

import org.apiguardian.api.API;

/** Which of the optional checks are on; see {@code Check}. */
@API(status = API.Status.INTERNAL)
public record Checks(
    boolean readBack, boolean childrenWatched, boolean frameSize, boolean timerLimit) {}
