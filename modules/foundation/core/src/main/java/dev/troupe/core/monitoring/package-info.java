/**
 * Logs and metrics, derived from the trace. {@link dev.troupe.core.monitoring.Monitoring} receives
 * a node's events, and {@link dev.troupe.core.monitoring.TroupeMetrics} publishes the metrics
 * through Micrometer. No protocol depends on either.
 *
 * <p>Two tables in this package's resources define what an event means to an operator: {@code
 * logs.txt} gives its level and sentence, and {@code metrics.txt} the metrics that it updates. To
 * log or count something new, emit an event and add a row there.
 */
package dev.troupe.core.monitoring;
