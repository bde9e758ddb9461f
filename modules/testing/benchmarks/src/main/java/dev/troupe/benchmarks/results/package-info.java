/**
 * The output of benchmarks: {@link dev.troupe.benchmarks.results.Results}, a file with the date,
 * the machine and the tables.
 */
package dev.troupe.benchmarks.results;
