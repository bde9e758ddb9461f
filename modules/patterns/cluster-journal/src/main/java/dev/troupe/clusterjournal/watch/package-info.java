/**
 * Wakes live queries when there is something new for them. A reader that has reached the end leaves
 * its last query, as a watch, with every replica of the group ({@code Wakeups}). The first replica
 * on which that query has a result wakes it ({@code WatchServer}), and the reader queries again.
 *
 * <p>A wake-up carries no data, and watches are neither stored nor replicated. PositionIndex and
 * completeness therefore rest on the reader's linearizable queries alone: a lost message, or a
 * replica of an older version, only delays the reader until its next poll.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.watch;
