/** Serves the metrics of {@link dev.troupe.core.monitoring} in the Prometheus text format. */
@API(status = API.Status.INTERNAL)
package dev.troupe.node.metrics;

import org.apiguardian.api.API;
