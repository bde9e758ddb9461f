package dev.troupe.scenarios.shrink;

import dev.troupe.harness.script.Script;

/**
 * The result of shrinking.
 *
 * @param script the reduced script
 * @param seed the seed with which it fails
 * @param check the check that it fails
 * @param from the original size
 * @param to the reduced size
 * @param plays the number of runs used
 */
public record Shrunk(Script script, long seed, String check, Size from, Size to, int plays) {}
