/**
 * Runs scenario scripts from the tests of an application. Begin with {@link
 * dev.troupe.launcher.Scenario}.
 */
@NullMarked
package dev.troupe.launcher;

import org.jspecify.annotations.NullMarked;
