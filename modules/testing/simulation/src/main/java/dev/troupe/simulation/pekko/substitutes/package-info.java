/**
 * What a simulated node runs in place of library code: HTTP, JDBC, LMDB and the merging of
 * settings. The guard or the configuration installs each by its name.
 */
package dev.troupe.simulation.pekko.substitutes;
