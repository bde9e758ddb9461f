/**
 * <b>Load Balancing.</b>
 *
 * <p><b>Problem.</b> One of three nodes is slow but gets as many requests as the others, so a third
 * of the users wait in its queue.
 *
 * <p><b>Guarantees.</b> Each call goes to the target that the {@linkplain
 * dev.troupe.replication.balance.Balancer.Policy policy} chooses. It counts as in flight until its
 * stage completes, successfully or not.
 *
 * <p><b>Not guaranteed.</b> The balancer does not detect failed nodes; pass the live ones to {@code
 * among}. A node that fails fast looks idle and attracts calls, also behind an open circuit
 * breaker, so leave it out until it has recovered. A call that never completes is counted
 * indefinitely, so give each a timeout.
 *
 * <p><b>As a router.</b> {@link dev.troupe.resilience.Exchange} puts a balancer in front of several
 * actors of one protocol.
 *
 * <p><b>Scenario.</b> {@code one-slow-node}.
 *
 * <p><b>Sources.</b> Mitzenmacher, <i>The power of two choices in randomized load balancing</i>
 * (2001).
 */
package dev.troupe.replication.balance;
