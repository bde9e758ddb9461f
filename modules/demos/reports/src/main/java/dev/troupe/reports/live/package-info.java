/**
 * A web page that shows a running cluster and injects faults on a click.
 *
 * <p>{@link dev.troupe.reports.live.LivePage} serves it on the loopback address only, for one world
 * at a time (an {@code ShownWorld}). {@code Feed} streams the events as server-sent events, from
 * which the page builds all its state. {@code ManualFaults} applies the clicks and records them as
 * the faults of a script. {@code NodeQueries} queries the nodes for the state of a {@link
 * dev.troupe.reports.live.Pattern}. {@link dev.troupe.reports.live.Replay} writes the same page
 * with a recorded run.
 *
 * <p><b>Access control.</b> Injecting a fault requires the run's token, which is in the URL
 * fragment and so is never sent by the browser on its own. Requests with a foreign {@code Host}
 * (DNS rebinding) or {@code Origin} are rejected.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.reports.live;

import org.apiguardian.api.API;
