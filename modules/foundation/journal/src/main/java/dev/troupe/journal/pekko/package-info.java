/** The adapters through which both journals implement Pekko's persistence SPIs. Internal. */
package dev.troupe.journal.pekko;
