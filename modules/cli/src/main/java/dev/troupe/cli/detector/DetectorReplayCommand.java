package dev.troupe.cli.detector;

import com.typesafe.config.ConfigFactory;
import dev.troupe.cli.support.DurationConverter;
import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.OutputPaths;
import dev.troupe.cli.support.TextFormat;
import dev.troupe.membership.phi.PhiSettings;
import dev.troupe.membership.quality.Arrivals;
import dev.troupe.reports.plot.PlotPage;
import dev.troupe.text.NotUtf8Exception;
import dev.troupe.text.Utf8;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

@Command(
    name = "replay",
    description =
        "Replays the arrival times of one peer's heartbeats to phi accrual detectors, "
            + "Pekko's detector and fixed timeouts, and compares the results.",
    footer =
        "%nDetection: the time to suspect a peer that crashes right after a heartbeat. "
            + "Mistakes: suspicions of a peer that later sent another heartbeat. Accuracy: the "
            + "fraction of the time in which the peer was not suspected. The metrics are those "
            + "of Chen, Toueg and Aguilera (2002).")
final class DetectorReplayCommand implements Callable<Integer> {

  /** The range of plausible heartbeat intervals, in nanoseconds. Others suggest a wrong unit. */
  private static final long FEWEST_APART = 50_000_000;

  private static final long MAX_APART = 10_000_000_000L;

  @Spec CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      description =
          "one arrival time per line, from any origin, such as 1532.25; - reads standard input")
  String file;

  @Option(
      names = "--unit",
      paramLabel = "UNIT",
      converter = UnitName.class,
      description =
          "unit of the arrival times: s, ms, us or ns; default ms, if that makes the "
              + "heartbeats 50 ms to 10 s apart")
  TimeUnit unit;

  @Option(
      names = "--acceptable-pause",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "additional silence that the phi detectors tolerate, such as 2s; default none")
  Duration pause;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description =
          "output file for the page with the plots; default under modules/cli/target/runs")
  Path html;

  @Override
  public Integer call() throws IOException {
    Path page = html == null ? Installation.newRun("detector").resolve("detector.html") : html;
    OutputPaths.file(spec, "--html", page);
    List<Long> arrivals;
    try {
      arrivals = arrivals();
    } catch (IllegalArgumentException bad) {
      String told = "troupe: %s: %s".formatted(name(), bad.getMessage());
      spec.commandLine().getErr().println(TextFormat.clean(told));
      return ExitCode.USAGE;
    }
    var defaults = PhiSettings.from(ConfigFactory.load());
    var comparison =
        new DetectorComparison(arrivals, defaults, pause == null ? Duration.ZERO : pause);
    PrintWriter out = spec.commandLine().getOut();
    out.println(comparison.text());
    PlotPage.write(
        "Failure detectors on " + name(),
        comparison.story(),
        List.of(comparison.plot()),
        comparison.figures(),
        page);
    out.println("curves: " + page.toAbsolutePath());
    out.flush();
    return ExitCode.OK;
  }

  /**
   * Reads the arrivals as nanoseconds since the first.
   *
   * @throws IllegalArgumentException if the input is invalid or its unit is ambiguous
   */
  private List<Long> arrivals() {
    try (BufferedReader lines = reader()) {
      List<Long> arrivals = Arrivals.read(lines, unit == null ? TimeUnit.MILLISECONDS : unit);
      long apart = arrivals.getLast() / (arrivals.size() - 1);
      if (unit == null && (apart < FEWEST_APART || apart > MAX_APART)) {
        throw new IllegalArgumentException(
            "if these are milliseconds, heartbeats came %s ms apart. Specify the unit: --unit s, ms, us or ns"
                .formatted(apart / 1e6));
      }
      return arrivals;
    } catch (NoSuchFileException e) {
      throw new UncheckedIOException(
          file + ": there is no such file. Name a list of arrivals, or - for standard input.", e);
    } catch (NotUtf8Exception e) {
      throw new UncheckedIOException(
          "%s is not UTF-8 text: %s".formatted(name(), e.getMessage()), e);
    } catch (IOException e) {
      throw new UncheckedIOException("%s cannot be read: %s".formatted(file, e.getMessage()), e);
    }
  }

  private BufferedReader reader() throws IOException {
    return new BufferedReader(
        Utf8.reader(file.equals("-") ? System.in : Files.newInputStream(Path.of(file))));
  }

  private String name() {
    return file.equals("-") ? "standard input" : file;
  }

  /** Parses a unit symbol. */
  static final class UnitName implements ITypeConverter<TimeUnit> {
    @Override
    public TimeUnit convert(String text) {
      return switch (text) {
        case "s" -> TimeUnit.SECONDS;
        case "ms" -> TimeUnit.MILLISECONDS;
        case "us", "µs" -> TimeUnit.MICROSECONDS;
        case "ns" -> TimeUnit.NANOSECONDS;
        default -> throw new TypeConversionException("s, ms, us or ns, not '%s'".formatted(text));
      };
    }
  }
}
