/** {@code troupe check}: checks a recorded history against a consistency model. */
package dev.troupe.cli.check;
