/**
 * Minimizes a failing script.
 *
 * <p>A failing seed has a dozen faults and hundreds of requests, most of them irrelevant. {@link
 * dev.troupe.scenarios.shrink.Shrinker} returns an ordinary script that still fails the same check.
 * No single fault can be removed from it, and it has as few requests, clients and nodes, and as
 * short times, as a bounded number of runs could find.
 *
 * <p>The result is not necessarily the smallest, because removing anything changes the schedule of
 * the rest. Nor is it necessarily the same defect; it only fails the same check.
 *
 * <p><b>Sources.</b> Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input"
 * (TSE 2002); Scott et al., "Minimizing faulty executions of distributed systems" (NSDI 2016).
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.shrink;

import org.apiguardian.api.API;
