/**
 * <b>Request Waiting List.</b>
 *
 * <p><b>Problem.</b> Requests wait for replies from other nodes. They arrive faster than they are
 * served, so each waits longer, until none gets its reply in time.
 *
 * <p><b>Guarantees.</b> A reply is matched to its request by number and by the list's generation,
 * so a restarted node ignores replies to earlier requests. The list has a capacity, and rejects
 * further requests at once, without sending them. No request waits past its deadline.
 *
 * <p><b>Not guaranteed.</b> That a request which timed out had no effect.
 *
 * <p><b>Protocol.</b> Your own. A request carries a {@link
 * dev.troupe.resilience.waitinglist.RequestId}, and its reply implements {@link
 * dev.troupe.resilience.waitinglist.Reply}.
 *
 * <p><b>Scenario.</b> {@code overload}.
 *
 * <p><b>Sources.</b> Joshi, <i>Patterns of Distributed Systems</i>: Request Waiting List.
 */
package dev.troupe.resilience.waitinglist;
