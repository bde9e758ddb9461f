/**
 * The swarm sweep of the embedded journal. It lives here because the simulation depends on the
 * journal.
 */
package dev.troupe.simulation.journal;
