package dev.troupe.cli.log;

import dev.troupe.cli.support.TextFormat;
import dev.troupe.journal.tools.JournalFolder;
import dev.troupe.journal.tools.JournalView;
import dev.troupe.journal.tools.LostEvents;
import dev.troupe.log.segment.LogVerifier;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * The folder of a log.
 *
 * @param isJournal whether it holds a journal's events, rather than an application's own records
 */
record LogFolder(Path path, FileStorage storage, boolean isJournal) {

  private static final Pattern SEGMENT = Pattern.compile("\\d{20}\\.log");

  /** A node's data folder has its journal right below. */
  private static final int DEPTH = 4;

  /**
   * The folder that was named, or the one below it that has a log.
   *
   * @throws ParameterException when there is none, or more than one
   */
  static LogFolder find(CommandSpec spec, Path named) throws IOException {
    if (!Files.isDirectory(named)) {
      throw refused(
          spec,
          named,
          Files.exists(named) ? "is a file: name its folder" : "there is no such folder");
    }
    List<Path> found = below(named);
    if (found.size() != 1) {
      throw refused(
          spec,
          named,
          found.isEmpty()
              ? "has no log, files such as 00000000000000000000.log: name a journal's folder, as data/journal"
              : "has several logs: name one of " + found);
    }
    Path path = found.getFirst();
    if (!path.equals(named)) {
      spec.commandLine().getErr().println("The log is in " + path);
    }
    FileStorage storage = FileStorage.open(path);
    return new LogFolder(path, storage, JournalFolder.isJournal(storage));
  }

  /**
   * Like {@link #find}, for a journal.
   *
   * @throws ParameterException also if it is another kind of log
   */
  static LogFolder journal(CommandSpec spec, Path named) throws IOException {
    LogFolder folder = find(spec, named);
    if (!folder.isJournal()) {
      throw refused(spec, folder.path(), "its log has no events of a journal: see dump");
    }
    return folder;
  }

  /** Folders that have a log: this one, or those below. */
  static List<Path> below(Path folder) throws IOException {
    if (hasLog(folder)) {
      return List.of(folder);
    }
    try (Stream<Path> folders = Files.walk(folder, DEPTH)) {
      return folders.filter(LogFolder::hasLog).sorted().toList();
    }
  }

  private static boolean hasLog(Path folder) {
    String[] names = folder.toFile().list();
    return names != null && Stream.of(names).anyMatch(name -> SEGMENT.matcher(name).matches());
  }

  /**
   * Returns whether a node can open the log, and prints the reason if not.
   *
   * @param damaged whether to print the lost events too
   */
  boolean opens(PrintWriter out, boolean damaged) throws IOException {
    if (!isJournal) {
      return true;
    }
    boolean opens = true;
    try (var journal = JournalView.open(storage, out::println)) {
      if (damaged) {
        out.println("A node can open the journal, but cannot replay these ids completely:");
        journal
            .damaged()
            .forEach(
                (id, first) ->
                    out.println(
                        "    %s: event %d is damaged".formatted(TextFormat.clean(id), first)));
      }
    } catch (IOException refused) {
      out.println("A node cannot open the journal: " + refused.getMessage());
      opens = false;
    }
    if (damaged) {
      var lost = new LostEvents();
      LogVerifier.verify(storage, lost);
      out.println("These events are lost, and possibly the last events of other ids:");
      lost.gaps().forEach(gap -> out.println("    " + TextFormat.clean(gap)));
    }
    return opens;
  }

  private static ParameterException refused(CommandSpec spec, Path folder, String reason) {
    return new ParameterException(spec.commandLine(), folder + ": " + reason);
  }
}
