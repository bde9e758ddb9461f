/**
 * Checkers of a read model that is rebuilt while clients read it. Each is unknown if the history
 * shows too little.
 *
 * <p><b>Format.</b> {@code report {} -> {"events"}} reads the view and returns the number of events
 * in it. {@code read-payments -> {"entries":[{"kind","order","at","cents"}],
 * "days":[{"day","customer","payments","charged","refunds","refunded"}]}} is the final read of the
 * source records and the whole view.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.sagas.checkers.views;

import org.apiguardian.api.API;
