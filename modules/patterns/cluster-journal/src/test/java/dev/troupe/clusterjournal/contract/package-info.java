/**
 * Compares Troupe's persistence plugins with {@code pekko-persistence-jdbc} over H2.
 *
 * <p>{@code Generator} makes a random {@code Program}. An {@code Interpreter} runs it on one set of
 * {@code Plugins} and records observations, which {@code DifferentialTest} compares.
 */
package dev.troupe.clusterjournal.contract;
