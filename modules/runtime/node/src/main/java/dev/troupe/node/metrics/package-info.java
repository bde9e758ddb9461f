/** Prometheus metrics, derived from the trace. The protocols do not depend on them. */
package dev.troupe.node.metrics;
