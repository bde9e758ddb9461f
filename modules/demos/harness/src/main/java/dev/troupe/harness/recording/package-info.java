/**
 * What a run has recorded: its history, trace events, messages and faults. Reports are built from
 * it.
 */
package dev.troupe.harness.recording;
