/** Plots of measurements, as an HTML page or an SVG image. */
package dev.troupe.reports.plot;
