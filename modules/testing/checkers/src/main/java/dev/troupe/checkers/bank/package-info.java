/**
 * Conservation: transfers neither create nor destroy money.
 *
 * <p>A read that sees only half of a transfer returns a wrong total. {@link
 * dev.troupe.checkers.bank.Bank} checks that every read shows the same accounts and the same total
 * as the first, and no negative balance unless overdrafts are allowed. Transfers of unknown outcome
 * do not matter, because the total is the same either way. It does not check that the transfers
 * explain each balance, or that a read is recent.
 *
 * <p><b>Format.</b> {@code transfer} takes {@code {"from":"a","to":"b","amount":5}}. {@code read}
 * returns an integer balance for each account: {@code {"a":95,"b":105}}.
 *
 * <p>To check several independent objects in one history, as with Jepsen's {@code independent},
 * write every value as {@code [key value]}. Each key is checked separately.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 *
 * <p><b>Sources.</b> Jepsen's bank workload.
 */
package dev.troupe.checkers.bank;
