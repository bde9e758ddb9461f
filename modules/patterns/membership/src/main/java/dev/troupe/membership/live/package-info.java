/**
 * Integration with a real Pekko Cluster and the system clock: {@link
 * dev.troupe.membership.live.PekkoPhiDetector}.
 */
package dev.troupe.membership.live;
