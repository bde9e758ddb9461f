/**
 * {@code GroupCommit} combines the effects of several commands to an event-sourced actor into one
 * write.
 *
 * <p>Internal. Pekko Persistence is an optional dependency of this module. Users of this package
 * already have it.
 */
package dev.troupe.core.effects;
