/**
 * Bounds on the reads of sets and counters, for systems that are not linearizable.
 *
 * <p>{@link dev.troupe.checkers.bounds.SetBounds} checks that acknowledged elements are not lost
 * and that no element is invented. An element may appear late, which is counted as stale. {@link
 * dev.troupe.checkers.bounds.CounterBounds} checks that each read lies between the additions that
 * must have been applied and those that may have been. A counter may decrease within these bounds.
 *
 * <p><b>Format.</b> For a set, {@code add} takes any JSON value and {@code read} returns the list
 * of elements; there is no removal. For a counter, which starts at 0, {@code add} takes a positive
 * or negative integer and {@code read} returns the count.
 *
 * <p>To check several independent objects in one history, as with Jepsen's {@code independent},
 * write every value as {@code [key value]}. Each key is checked separately.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 *
 * <p><b>Sources.</b> Jepsen's set-full and counter checkers.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.checkers.bounds;

import org.apiguardian.api.API;
