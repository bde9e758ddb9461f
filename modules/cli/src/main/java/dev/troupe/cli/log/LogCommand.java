package dev.troupe.cli.log;

import dev.troupe.cli.support.CommandGroup;
import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.TextFormat;
import dev.troupe.journal.tools.JournalView;
import dev.troupe.log.segment.Damage;
import dev.troupe.log.segment.LogVerifier;
import dev.troupe.log.storage.StorageLockedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Offline tools for a journal's files. */
@Command(
    name = "log",
    description =
        "Inspects, repairs, exports and imports the files of a journal or another log."
            + " Stop the node first, or use a copy of its folder."
            + " Run as the node's user, so that the node can read the new files.",
    subcommands = {RepairCommand.class, ExportCommand.class, ImportCommand.class},
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success; verify: the log is intact; repair: nothing is left to repair",
      "1:the log is damaged, or a repair is needed and --yes was not given",
      "2:invalid input, or a node is using the folder; nothing was changed"
    })
public final class LogCommand extends CommandGroup {

  static final String FOLDER = "the log's folder, such as data/journal, or a node's data folder";

  /** Opens the journal with the same code as a node, but truncates nothing. */
  @Command(name = "verify", description = "Reads the whole log and reports all damage.")
  int verify(@Parameters(paramLabel = "DIR", description = FOLDER) Path dir) throws IOException {
    LogFolder folder = LogFolder.find(spec, dir);
    var tally = new ProgressCounter(spec.commandLine().getErr(), "records");
    var report = LogVerifier.verify(folder.storage(), (offset, record) -> tally.one());
    say("%s: records: %,d, files: %,d", folder.path(), report.records(), report.segments());
    for (Damage damage : report.damages()) {
      say("%s, position %d: %s.", damage.file(), damage.position(), damage.what());
      say(
          damage.tornTail()
              ? "    This looks like a write torn by a crash."
              : "    This data was durable and is now corrupt.");
    }
    boolean isTorn = report.damages().stream().allMatch(Damage::tornTail);
    boolean opens = folder.opens(spec.commandLine().getOut(), !isTorn);
    if (isTorn && opens) {
      say(
          report.damages().isEmpty()
              ? "The log is intact."
              : "The log can be opened, which truncates the torn write.");
      return 0;
    }
    say(
        "To see the possible repairs, run: %s log repair %s",
        Installation.command(), folder.path());
    return 1;
  }

  /** Prints what a node would read, or the raw records if a node cannot open the journal. */
  @Command(name = "dump", description = "Prints one line per event or record.")
  int dump(
      @Parameters(paramLabel = "DIR", description = FOLDER) Path dir,
      @Option(names = "--id", paramLabel = "ID", description = "events of this persistence id only")
          String id,
      @Option(
              names = "--limit",
              paramLabel = "NUMBER",
              defaultValue = "9223372036854775807",
              description = "maximum number of lines")
          long limit,
      @Option(
              names = "--deleted",
              description = "include deleted events that are still in the files")
          boolean deleted)
      throws IOException {
    if (limit < 1) {
      throw new ParameterException(
          spec.commandLine(), "--limit must be at least 1, but is " + limit);
    }
    LogFolder folder = LogFolder.find(spec, dir);
    var dump = new LogDump(spec.commandLine().getOut(), Optional.ofNullable(id), limit);
    if (folder.isJournal() && !deleted) {
      try (var journal = JournalView.open(folder.storage())) {
        journal.events(name -> id == null || name.equals(id), dump);
        if (dump.isEmpty()) {
          warn("There is no event%s.", id == null ? "" : " of '" + TextFormat.clean(id) + "'");
        }
        return dump.end();
      } catch (StorageLockedException running) {
        throw running;
      } catch (IOException refused) {
        warn("A node cannot open the journal: %s", refused.getMessage());
        warn("These are the intact records in file order, including deleted events:");
      }
    }
    return dump.files(folder);
  }

  private void say(String line, Object... values) {
    spec.commandLine().getOut().println(line.formatted(values));
  }

  private void warn(String line, Object... values) {
    spec.commandLine().getErr().println(line.formatted(values));
  }
}
