/**
 * Self-contained HTML pages with charts over time. The timeline of a failed test and the report of
 * a scenario are both drawn with these classes.
 *
 * <p>A {@link dev.troupe.simulation.chart.LaneChart} has one lane per node, in which {@link
 * dev.troupe.simulation.chart.FaultBands} hatches the faults. Pages have no scripts, and all text
 * that comes from a run is escaped.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.simulation.chart;

import org.apiguardian.api.API;
