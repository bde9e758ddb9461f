/** {@code troupe detector}: compares failure detectors on recorded heartbeats. */
package dev.troupe.cli.detector;
