package dev.troupe.resilience.waitinglist;

import dev.troupe.core.Wire;

/**
 * Matches a reply to its request.
 *
 * @param generation a random number that identifies the waiting list, so that a restarted node
 *     ignores replies to requests from before the restart
 */
public record RequestId(long generation, long number) implements Wire {}
