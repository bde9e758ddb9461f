/** Runs a command again with the class path of the user's Maven project. */
@NullMarked
package dev.troupe.cli.project;

import org.jspecify.annotations.NullMarked;
