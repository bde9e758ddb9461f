/** Plots of measurements, as an HTML page or an SVG image. */
@API(status = API.Status.INTERNAL)
package dev.troupe.reports.plot;

import org.apiguardian.api.API;
