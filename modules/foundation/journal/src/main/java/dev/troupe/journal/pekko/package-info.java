/**
 * The adapters through which both journals implement Pekko's persistence SPIs, and their uses of
 * Pekko's internal API. Internal.
 */
package dev.troupe.journal.pekko;
