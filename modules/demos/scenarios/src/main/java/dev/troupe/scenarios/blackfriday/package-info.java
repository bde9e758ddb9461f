/**
 * The workload that shows five patterns in one Pekko cluster: heartbeats, phi accrual, gossip,
 * hinted handoff and sagas. In {@code ShopWorkload}, customers use the shop of {@code
 * dev.troupe.demos.blackfriday}, and an audit then compares their requests with every replica and
 * with the providers' ledger.
 */
@NullMarked
package dev.troupe.scenarios.blackfriday;

import org.jspecify.annotations.NullMarked;
