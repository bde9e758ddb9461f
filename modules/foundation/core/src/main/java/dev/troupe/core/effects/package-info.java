/**
 * Works on the effects of Pekko's event-sourced actors: {@code EffectParts} takes one apart, and
 * {@code GroupCommit} combines those of several commands into one write.
 *
 * <p>Internal. Pekko Persistence is an optional dependency of this module. Users of this package
 * already have it.
 */
package dev.troupe.core.effects;
