/** Interprets Pekko's envelopes, replies and journal messages for the explanation of a failure. */
package dev.troupe.simulation.pekko.recording;
