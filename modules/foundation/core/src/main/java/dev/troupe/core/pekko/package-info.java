/**
 * The uses of Pekko's internal API, which any version of Pekko may change. The embedded journal
 * does not need this module, so it has its own in {@code dev.troupe.journal.pekko}. Internal.
 */
package dev.troupe.core.pekko;
