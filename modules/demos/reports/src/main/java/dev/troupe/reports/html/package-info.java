/**
 * Assembles the HTML pages: a scenario's {@link dev.troupe.reports.html.Report}, from the charts of
 * the sibling packages.
 *
 * <p>The report is one self-contained file without scripts or network access, with a light and a
 * dark theme. The same input gives the same bytes, and the size is bounded however long the run
 * was. Text from clients and nodes is always escaped. If the file cannot be written, a {@link
 * java.io.UncheckedIOException} names it.
 *
 * <p>A {@link dev.troupe.harness.recording.Recording} holds everything about the run of the pattern
 * or the twin. {@code Timeline} extracts leadership and writes from its trace, and {@code RunChart}
 * and {@code LatencyChart} draw the whole run. {@code Scene} picks the decisive moments, and {@code
 * LamportChart} draws their messages. {@code CounterexampleChart} draws the calls behind a failed
 * check, in the report or in a separate {@link dev.troupe.reports.html.CounterexamplePage}.
 *
 * <p><b>Sources.</b> Okabe and Ito, "Color Universal Design" (2008), for colours that the
 * colour-blind tell apart. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed
 * System", CACM 1978, for the diagram. Tufte's small multiples: twin and pattern on one time axis.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.reports.html;

import org.apiguardian.api.API;
