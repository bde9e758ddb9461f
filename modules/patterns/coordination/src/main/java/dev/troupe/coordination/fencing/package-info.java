/**
 * <b>Fencing Token</b> (Kleppmann, <i>How to do distributed locking</i>, 2016; the "sequencer" of
 * Burrows' Chubby, OSDI 2006, §2.4), with a ledger as the fenced resource.
 *
 * <p><b>Problem.</b> A leader checks its lease, is paused for ten seconds, and then sends its
 * write. No clock and no lease can prevent that.
 *
 * <p><b>Guarantee.</b> Once the resource has persisted a token, no request with a lower token takes
 * effect there, however late it arrives and also after a restart. A new leader therefore first
 * raises its token, then reads the state, and then writes: an old leader can no longer change what
 * it has read.
 *
 * <p><b>The resource checks the token.</b> Every request of a leader carries it. A token equal to
 * the highest is accepted only from the node that raised it.
 *
 * <p><b>Not guaranteed.</b> External effects, such as an email or a payment at another company, are
 * fenced only if the receiver checks tokens too. The ledger does not check whether an invoice was
 * already booked under another request key: it appends what the holder of the highest token asks
 * for, once per key ({@link dev.troupe.core.idempotent.Sessions}). If an effect has a natural
 * unique key, a uniqueness constraint is a good second defence.
 *
 * <p><b>API.</b> {@link dev.troupe.coordination.fencing.Fence} is the check, and {@link
 * dev.troupe.coordination.fencing.SqlFence} does it in a JDBC transaction. In the {@link
 * dev.troupe.coordination.fencing.Ledger} protocol, any client submits invoices and reads; the
 * leader raises its token, reads the due invoices and books them. A node hosts {@code
 * Ledger.group}. The rejections are {@code StaleToken}, {@code BookingStale}, {@code Conflict},
 * {@code BookingConflict}, {@code BookingExpired} and {@code Overloaded}.
 *
 * <p><b>Durability.</b> Submissions, the highest token with its holder, and bookings are persisted
 * before they are acknowledged.
 *
 * <p><b>Settings.</b> {@code troupe.ledger} in {@code reference.conf}.
 *
 * <p><b>Scenario.</b> {@code zombie-leader}. Its naive twin is this ledger without the check.
 */
package dev.troupe.coordination.fencing;
