/**
 * The workload {@code watching} ({@link dev.troupe.scenarios.heartbeat.Watching}): nodes that only
 * monitor each other with heartbeats. {@link dev.troupe.scenarios.heartbeat.WatchingClients} record
 * each change of a failure detector's verdict, from the trace, and each fault. At the start and at
 * the end they also record every node's response to {@code GET /peers}.
 */
package dev.troupe.scenarios.heartbeat;
