package dev.troupe.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.history.Format;
import dev.troupe.checkers.history.HistoryException;
import dev.troupe.checkers.history.HistoryFile;
import dev.troupe.checkers.linear.Limits;
import dev.troupe.cli.support.DurationConverter;
import dev.troupe.cli.support.Memory;
import dev.troupe.cli.support.OutputPaths;
import dev.troupe.cli.support.SizeConverter;
import dev.troupe.cli.support.TextFormat;
import dev.troupe.reports.html.CounterexamplePage;
import dev.troupe.text.SpellingSuggestion;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

@Command(
    name = "check",
    description =
        "Checks a history of client requests and responses against a consistency model. Reads "
            + "Troupe's histories, Jepsen's history.edn and Jepsen's log output.")
public final class CheckCommand implements Callable<Integer> {

  private static final String STANDARD_INPUT = "-";

  private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "the history; - reads standard input")
  String file;

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description = "required: the model to check against; see below")
  String model;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      converter = FormatName.class,
      description =
          "json (Troupe's format), edn (Jepsen's history.edn) or log (Jepsen's log output); by "
              + "default detected from the content")
  Format format;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      converter = ValueConverter.class,
      description =
          "the initial value, such as 0, for register, cas-register, registers and map; for "
              + "registers also by name, such as '{x: 0, y: 1}'; default none")
  JsonNode initial;

  @Option(
      names = "--time-limit",
      paramLabel = "DURATION",
      defaultValue = "60s",
      converter = DurationConverter.class,
      description =
          "how long to search for a valid order before the verdict is unknown; default 60s")
  Duration limit;

  @Option(
      names = "--memory-limit",
      paramLabel = "SIZE",
      converter = SizeConverter.class,
      description =
          "the memory that the search may use for one key, such as 2g; default half of Troupe's "
              + "memory, which you can raise with TROUPE_MEMORY=8g")
  Long memory;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description =
          "write an HTML page with the verdict and, for an invalid history, its counterexample")
  Path html;

  @Option(names = "--json", paramLabel = "FILE", description = "write the verdict as JSON")
  Path json;

  /** Adds the list of models to the help text. */
  @Spec
  void spec(CommandSpec injected) {
    spec = injected;
    List<String> footer = new ArrayList<>();
    footer.add("%nModels:".formatted());
    footer.addAll(Models.lines());
    footer.add(
        "%nExit codes: 0 valid, 1 invalid, 2 bad input, 3 unknown, 70 a defect.".formatted());
    spec.usageMessage().footer(footer.toArray(String[]::new));
  }

  /** Validates all options before it reads the history. */
  @Override
  public Integer call() {
    Models.Model by = Models.named(model == null ? "" : model).orElseThrow(this::noModel);
    if (html != null) {
      OutputPaths.file(spec, "--html", html);
    }
    if (json != null) {
      OutputPaths.file(spec, "--json", json);
    }
    Checker checker = checker(by);
    PrintWriter out = spec.commandLine().getOut();
    CheckReport report;
    try {
      report = judged(by.name(), checker, out);
    } catch (HistoryException | Memory.TooLittleException bad) {
      spec.commandLine().getErr().println("troupe: " + TextFormat.clean(bad.getMessage()));
      return ExitCode.USAGE;
    }
    out.print(CheckReportText.of(report, Ansi.AUTO.enabled()));
    write(report, out);
    out.flush();
    return report.exitCode();
  }

  private Checker checker(Models.Model by) {
    long bytes = memory == null ? Math.min(Memory.maxBytes() / 2, Limits.MOST_BYTES) : memory;
    if (bytes > Math.min(Memory.maxBytes(), Limits.MOST_BYTES)) {
      throw new ParameterException(
          spec.commandLine(),
          "--memory-limit: at most 8g, and no more than is available. %s"
              .formatted(Memory.remedy(bytes)));
    }
    var limits = new Limits(Long.MAX_VALUE, bytes, limit);
    return by.checker(limits, Optional.ofNullable(initial))
        .orElseThrow(
            () ->
                new ParameterException(
                    spec.commandLine(),
                    "--initial: %s always starts empty; the option applies to %s"
                        .formatted(by.name(), String.join(", ", Models.withInitialValue()))));
  }

  private CheckReport judged(String model, Checker checker, PrintWriter out) {
    HistoryFile history = read(out);
    long begin = System.nanoTime();
    String what =
        "checking %,d calls against %s".formatted(history.history().calls().size(), model);
    try (var waiting = StatusLine.on(out, Ansi.AUTO.enabled(), () -> what)) {
      CheckResult result = checker.check(history.history());
      Duration took = Duration.ofNanos(System.nanoTime() - begin);
      return new CheckReport(name(), history, model, result, took);
    } catch (HistoryException bad) {
      throw new HistoryException(
          "%s does not fit model %s: %s. --help says what each model reads."
              .formatted(name(), model, bad.getMessage()),
          bad);
    }
  }

  private HistoryFile read(PrintWriter out) {
    if (file.equals(STANDARD_INPUT)) {
      return read(new ReadProgress(System.in, name(), OptionalLong.empty()), out);
    }
    try {
      Path path = Path.of(file);
      try (var in =
          new ReadProgress(Files.newInputStream(path), name(), OptionalLong.of(Files.size(path)))) {
        return read(in, out);
      }
    } catch (InvalidPathException e) {
      throw new HistoryException(
          "%s: the locale cannot encode this file name. Set LC_ALL=C.UTF-8, or rename the file."
              .formatted(file),
          e);
    } catch (NoSuchFileException e) {
      throw new HistoryException(
          "%s: there is no such file. Name a history that a run has written.".formatted(file), e);
    } catch (IOException e) {
      throw new HistoryException("%s cannot be read: %s".formatted(file, e), e);
    }
  }

  private HistoryFile read(ReadProgress in, PrintWriter out) {
    try (var waiting = StatusLine.on(out, Ansi.AUTO.enabled(), in::progress)) {
      return HistoryFile.read(in, name(), Optional.ofNullable(format));
    }
  }

  private String name() {
    return file.equals(STANDARD_INPUT) ? "standard input" : file;
  }

  private ParameterException noModel() {
    String problem =
        model == null
            ? "choose a model with --model; there are:"
            : "there is no model '%s'%s; there are:"
                .formatted(model, SpellingSuggestion.hint(model, Models.names()));
    return new ParameterException(
        spec.commandLine(), problem + "\n" + String.join("\n", Models.lines()));
  }

  private void write(CheckReport report, PrintWriter out) {
    if (html != null) {
      CounterexamplePage.write(name(), report.result(), html);
      out.println("html:     " + html.toAbsolutePath());
    }
    if (json != null) {
      write(report.toJson());
      out.println("json:     " + json.toAbsolutePath());
    }
  }

  private void write(String verdict) {
    try {
      Files.writeString(json, verdict);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the verdict cannot be written to %s: %s".formatted(json, e), e);
    }
  }

  /** Parses the name of a format. */
  static final class FormatName implements ITypeConverter<Format> {
    @Override
    public Format convert(String text) {
      return Arrays.stream(Format.values())
          .filter(format -> format.label().equals(text))
          .findFirst()
          .orElseThrow(
              () -> new TypeConversionException("json, edn or log, not '%s'".formatted(text)));
    }
  }
}
