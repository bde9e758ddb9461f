/**
 * <b>Rate Limiter</b> for a whole cluster.
 *
 * <p><b>Guarantee.</b> Over any interval, the cluster admits at most the limit for that interval
 * plus a burst. Each node's part of the burst is one second of its share, or one permit if that is
 * more. When a share is lowered, the node may use the old one until the reply arrives.
 *
 * <p><b>Mechanism.</b> Once per second, each node claims what it needs and gets its fair part of
 * what is unclaimed (max-min fairness). The nodes divide what none of them needs, which absorbs
 * bursts. {@link dev.troupe.coordination.ratelimit.RateLimiter} decides each call locally with a
 * token bucket. Shares are attached to leases, so the share of a crashed or partitioned node goes
 * to the others when its lease expires.
 *
 * <p>The reply that lowers a node's share may be lost. So from feature level 5, the others get the
 * difference only after that node's next claim.
 *
 * <p><b>Scenario.</b> {@code stampede}. In its naive twin, each node uses the whole limit.
 */
package dev.troupe.coordination.ratelimit;
