package dev.troupe.log.segment;

/**
 * A part of a log that differs from what was written.
 *
 * @param file the segment's file
 * @param position where it starts in the file, in bytes
 * @param what a description of the damage
 * @param tornTail whether it is a partial write at the end of the log, which opening truncates
 *     without losing durable data
 */
public record Damage(String file, long position, String what, boolean tornTail) {}
