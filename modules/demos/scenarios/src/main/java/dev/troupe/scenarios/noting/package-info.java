/**
 * The entity that the workloads of {@link dev.troupe.scenarios.journal} write to. Its events and
 * snapshots are stored by class name, so this package must not be renamed.
 */
package dev.troupe.scenarios.noting;
