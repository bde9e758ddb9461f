package dev.troupe.cli.log;

import dev.troupe.journal.tools.JournalImport;
import dev.troupe.text.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "import",
    description = "Imports an export into a new or existing journal, atomically.")
final class ImportCommand implements Callable<Integer> {

  @Spec CommandSpec spec;

  @Parameters(paramLabel = "DIR", description = "the journal's folder, or a new one")
  Path dir;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "input file; default: standard input")
  Path file;

  @Override
  public Integer call() throws IOException {
    if (file != null && (Files.notExists(file) || Files.isDirectory(file))) {
      throw refused("--file %s: there is no such file".formatted(file));
    }
    try (InputStream in = file == null ? System.in : Files.newInputStream(file);
        Reader lines = Utf8.reader(in)) {
      long events = load(lines);
      spec.commandLine().getOut().println("%,d events were imported.".formatted(events));
      return 0;
    }
  }

  private long load(Reader lines) throws IOException {
    var tally = new ProgressCounter(spec.commandLine().getErr(), "events");
    if (isNew()) {
      return JournalImport.create(dir, lines, count -> tally.one());
    }
    if (!Files.isDirectory(dir) || LogFolder.below(dir).isEmpty()) {
      throw refused(dir + ": exists but is not a journal. Pass a journal's folder or a new one");
    }
    return JournalImport.add(LogFolder.journal(spec, dir).path(), lines, count -> tally.one());
  }

  private boolean isNew() {
    String[] names = dir.toFile().list();
    return names == null
        ? Files.notExists(dir)
        : List.of(JournalImport.UNFINISHED).containsAll(List.of(names));
  }

  private ParameterException refused(String reason) {
    return new ParameterException(spec.commandLine(), reason);
  }
}
