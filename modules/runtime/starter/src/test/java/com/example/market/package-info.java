/**
 * The application sweep: a market on {@code troupe.conf} that uses every extension, checked against
 * the promises of the manual.
 *
 * <ul>
 *   <li>A {@code Part} is the application's use of one extension, with its requests and its audit.
 *   <li>{@code Run} holds one seed's state, and passes the stages to {@code ClusterCheck}. After
 *       each stage the traffic pauses, and every part is audited.
 *   <li>{@code Feature} lists what a seed can enable, and {@code Promise} what must hold.
 *   <li>{@code v1} is the first release's code; {@code v2} to {@code v4} have the files that
 *       change. {@code Releases} gives them the same class names.
 * </ul>
 *
 * <p><b>Flags.</b>
 *
 * <ul>
 *   <li>{@code -Dtroupe.swarm.only=DEPLOYS,FIXED_BUG}: enables exactly these features. {@code
 *       AGING} and {@code DAY_LONG_OUTAGE} run only by name.
 *   <li>{@code -Dtest='MarketSwarmTest#*Deploys*'} or {@code '#*WorkFails'}: runs only deploys, or
 *       only failing work. Nine in ten of these seeds run one area of the market, and take about 3
 *       s.
 *   <li>{@code -Dtest='MarketSwarmTest#*Repairs'}: runs entities under random options of Pekko
 *       through uneven network repairs, and fails if a healthy node exits.
 *   <li>{@code -Dtest='MarketSwarmTest#*Restore'}: loses all disks, and restores a file or a
 *       folder.
 *   <li>{@code -Dtest='MarketSwarmTest#ledger*'}: runs only {@code Payments}, against a slow
 *       provider.
 *   <li>{@code -Dtest='MarketSwarmTest#baskets*'}: runs only {@code ShopFlows}, the flows of the
 *       example shop, through deploys, rollbacks and a forgotten version number.
 *   <li>{@code -Dtest='MarketSwarmTest#*LongOutage'}: runs {@code Shipments}, whose steps and jobs
 *       call other extensions through an outage of 11 to 21 minutes.
 * </ul>
 */
package com.example.market;
