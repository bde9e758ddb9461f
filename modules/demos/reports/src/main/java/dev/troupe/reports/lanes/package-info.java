/** Draws a whole run over time: leaders, faults, writes and latencies. */
@API(status = API.Status.INTERNAL)
package dev.troupe.reports.lanes;

import org.apiguardian.api.API;
