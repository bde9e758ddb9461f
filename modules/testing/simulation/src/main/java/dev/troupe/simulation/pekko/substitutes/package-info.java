/**
 * What a simulated node runs in place of library code: discovery, HTTP, JDBC, LMDB and the merging
 * of settings. The guard or the configuration installs most of them by name.
 */
package dev.troupe.simulation.pekko.substitutes;
