/**
 * {@link dev.troupe.scenarios.election.checkers.EachMailedOnce} checks a mailing in which each
 * customer must get one letter.
 *
 * <p><b>Format.</b> {@code mailed {"customer","node"}} records each letter.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.election.checkers;

import org.apiguardian.api.API;
