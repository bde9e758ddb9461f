package dev.troupe.benchmarks.results;

import dev.troupe.reports.plot.Plot;
import dev.troupe.reports.plot.PlotImage;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of a benchmark: printed in Markdown as they are added, and saved as a data file. */
public class Results {

  private final StringBuilder text = new StringBuilder();
  private final Map<String, Plot> plots = new LinkedHashMap<>();

  /**
   * @param head a format string that describes the measurement
   * @param values its arguments after the first two, which are the date and the machine
   */
  public Results(String head, Object... values) {
    var all = Stream.concat(Stream.of(LocalDate.now(ZoneOffset.UTC), machine()), Stream.of(values));
    text.append(format(head, all.toArray()));
  }

  /** Adds a line. Without values, the pattern is used literally. */
  public final void line(String pattern, Object... values) {
    String line = values.length == 0 ? pattern : format(pattern, values);
    text.append(line).append('\n');
    System.out.println(line);
  }

  /** Adds a table header, after an empty line. Add the rows with {@link #line}. */
  public final void table(String columns) {
    if (!toString().endsWith("\n\n")) {
      line("");
    }
    line(columns);
    line(columns.replaceAll("[^|]+", "---"));
  }

  /** Starts a section, with these paragraphs. */
  public final void section(String title, String... paragraphs) {
    line("\n## " + title + "\n");
    Stream.of(paragraphs).forEach(paragraph -> line(paragraph + "\n"));
  }

  /** Adds a plot, which is written to its own file in the same folder. */
  protected final void plot(String title, String file, Plot plot) {
    line("Plot: %s (%s)", title, file);
    plots.put(file, plot);
  }

  public static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }

  /**
   * Adds the final load average, which shows whether other programs used the machine, and calls
   * {@link #write}.
   */
  public final void writeWithLoad(Path file) throws IOException {
    line("\nLoad average at the end: %.1f.", load());
    write(file);
  }

  /** Replaces the file. Call it last, so that partial results never replace complete ones. */
  public final void write(Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.write(
        file,
        toString().lines().filter(it -> !it.startsWith("|---")).map(Results::dataLine).toList());
    System.out.println("The results are in " + file);
    plots.forEach(
        (name, plot) -> {
          PlotImage.write(plot, file.resolveSibling(name));
          System.out.println("A plot is in " + file.resolveSibling(name));
        });
  }

  /** Converts a table row to tab-separated values, and other text to a comment. */
  private static String dataLine(String line) {
    return line.startsWith("|")
        ? line.replaceAll("^\\| *| *\\|$|(?<=\\d),(?=\\d{3})", "").replaceAll(" *\\| *", "\t")
        : line.replaceFirst("^(?=[^#])", "# ");
  }

  @Override
  public final String toString() {
    return text.toString();
  }

  /** Adds a table row of cells that are already formatted. */
  public final void cells(String first, Stream<String> others) {
    line("| %s | %s |", first, others.collect(Collectors.joining(" | ")));
  }

  private static String machine() {
    var kibibytes = Usage.procNumber(Path.of("/proc/meminfo"), "MemTotal");
    var processor = Usage.procField(Path.of("/proc/cpuinfo"), "model name");
    return format(
        "%s, %d cores, %s, %s; load average %.1f",
        processor.orElse(System.getProperty("os.arch")),
        Runtime.getRuntime().availableProcessors(),
        kibibytes.map(it -> (it >> 20) + " GiB").orElse("memory unknown"),
        System.getProperty("java.vm.name") + " " + Runtime.version(),
        load());
  }

  /**
   * Returns the one-minute load average. A value above the number of cores means that other
   * programs slowed the benchmark, including its CPU time, because caches are shared.
   */
  private static double load() {
    return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
  }
}
