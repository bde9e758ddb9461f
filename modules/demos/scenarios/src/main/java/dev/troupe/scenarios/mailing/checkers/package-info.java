/**
 * {@link dev.troupe.scenarios.mailing.checkers.EachMailedOnce} checks a mailing in which each
 * customer must get one letter.
 *
 * <p><b>Format.</b> {@code mailed {"customer","node"}} records each letter.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.mailing.checkers;

import org.apiguardian.api.API;
