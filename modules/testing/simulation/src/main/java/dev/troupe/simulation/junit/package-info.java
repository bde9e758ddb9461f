/**
 * Support for JUnit 5 and 6 in the simulation.
 *
 * <p>{@link dev.troupe.simulation.junit.SimulationTest} runs a method as a {@link
 * dev.troupe.simulation.Sweep}: with many seeds, progress reports, and a replay command for each
 * failure. To keep a failed seed as a regression test, add it to {@code also}.
 *
 * <p>A method that does not take the seed, or a class whose state would pass between seeds, is
 * rejected with an explanation. JUnit's API is an optional dependency, so add it to use this
 * package.
 *
 * <p><b>Source.</b> Running many trials as one test follows Claessen and Hughes, "QuickCheck", ICFP
 * 2000.
 */
package dev.troupe.simulation.junit;
