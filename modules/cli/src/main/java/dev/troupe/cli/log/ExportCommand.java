package dev.troupe.cli.log;

import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.OutputPaths;
import dev.troupe.journal.tools.EventLine;
import dev.troupe.journal.tools.JournalView;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Exports to standard output, so that it can be piped; messages go to standard error. */
@Command(name = "export", description = "Exports a journal's events as JSON lines.")
final class ExportCommand implements Callable<Integer> {

  /** The number of lines between two checks for a failed output. */
  private static final int CHECK_EVERY_LINES = 4096;

  @Spec CommandSpec spec;

  @Parameters(paramLabel = "DIR", description = LogCommand.FOLDER)
  Path dir;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "output file; default: standard output")
  Path file;

  @Override
  public Integer call() throws IOException {
    if (file != null) {
      OutputPaths.file(spec, "--file", file);
    }
    LogFolder folder = LogFolder.journal(spec, dir);
    try (var journal = JournalView.open(folder.storage())) {
      return export(folder, journal);
    }
  }

  private int export(LogFolder folder, JournalView journal) throws IOException {
    Map<String, Long> damaged = journal.damaged();
    if (!damaged.isEmpty()) {
      PrintWriter err = spec.commandLine().getErr();
      err.println(
          "troupe: nothing was exported, because %d persistence ids have corrupt events"
              .formatted(damaged.size()));
      err.println("See: %s log verify %s".formatted(Installation.command(), folder.path()));
      return 1;
    }
    if (file == null) {
      write(journal, spec.commandLine().getOut());
      return 0;
    }
    try (var out =
        new PrintWriter(
            new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8))) {
      write(journal, out);
      return 0;
    }
  }

  private void write(JournalView journal, PrintWriter out) throws IOException {
    var tally = new ProgressCounter(spec.commandLine().getErr(), "events");
    journal.export(
        line -> {
          out.print(line.toJson() + "\n");
          if (!(line instanceof EventLine.Event)) {
            return true;
          }
          tally.one();
          return tally.count() % CHECK_EVERY_LINES != 0 || !hasFailed(out);
        });
    if (hasFailed(out)) {
      throw new IOException(
          "the export is incomplete: the disk is full, or the reading program has exited");
    }
    spec.commandLine().getErr().println("%,d events were exported.".formatted(tally.count()));
  }

  /** Standard output does not throw on failure. */
  private static boolean hasFailed(PrintWriter out) {
    return out.checkError() || System.out.checkError();
  }
}
