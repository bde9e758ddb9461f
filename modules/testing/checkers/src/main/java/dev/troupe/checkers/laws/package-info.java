/**
 * {@link dev.troupe.checkers.laws.Laws} looks up the general checkers by name, for the command line
 * and for scripts. Linearizability is not among them, because it needs a model and limits.
 */
package dev.troupe.checkers.laws;
