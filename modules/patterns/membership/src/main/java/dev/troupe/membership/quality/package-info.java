/**
 * Measures the quality of failure detectors from heartbeat arrival times (Chen, Toueg and Aguilera,
 * "On the quality of service of failure detectors", IEEE Trans. Computers 2002).
 *
 * <p><b>The problem.</b> Every detector trades detection time against false positives through its
 * threshold, so comparing one setting of each proves nothing.
 *
 * <p><b>Contents.</b> {@link dev.troupe.membership.quality.Detector} adapts Troupe's detector, a
 * fixed timeout and Pekko's detector. {@link dev.troupe.membership.quality.Quality} computes
 * detection time, mistakes and query accuracy exactly, without sampling. {@link
 * dev.troupe.membership.quality.Arrivals} parses the input file.
 */
package dev.troupe.membership.quality;
