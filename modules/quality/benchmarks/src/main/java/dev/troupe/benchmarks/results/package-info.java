/**
 * The output of benchmarks: {@link dev.troupe.benchmarks.results.Results}, a file with the date,
 * the machine and the tables, and {@link dev.troupe.benchmarks.results.Samples}, a figure with its
 * spread.
 */
package dev.troupe.benchmarks.results;
