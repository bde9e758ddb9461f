package dev.troupe.membership.health;

import java.time.Duration;

/**
 * A peer's health at one point in time.
 *
 * @param since how long the peer has had this level
 * @param phi the suspicion level; 0 before the first heartbeat
 * @param misses increases for each missed heartbeat and decreases for each received one; a suspect
 *     becomes healthy again at 0
 */
public record Standing(Level level, Duration since, double phi, int misses) {}
