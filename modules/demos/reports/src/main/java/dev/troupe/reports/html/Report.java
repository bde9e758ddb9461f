package dev.troupe.reports.html;

import dev.troupe.simulation.chart.Html;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * A scenario's report: one self-contained HTML file without scripts or network access. It is also
 * well-formed XML.
 */
public final class Report {
  private Report() {}

  /**
   * Writes the report, replacing the file. The same input gives the same bytes.
   *
   * @throws UncheckedIOException naming the file if it cannot be written
   */
  public static void write(ReportInput input, Path file) {
    Html.write(Page.of(input), file);
  }
}
