/** Serves the metrics of {@link dev.troupe.core.monitoring} in the Prometheus text format. */
package dev.troupe.node.metrics;
