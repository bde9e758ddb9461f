/**
 * Keyed rows that belong to a persistence id, for what an actor cannot keep in its heap.
 *
 * <p>An actor changes its rows by persisting an event {@code WithRows}, so they are as atomic,
 * durable and fenced as that event. It reads them through {@code Rows}. Only the cluster journal
 * has rows.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.journal.rows;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
