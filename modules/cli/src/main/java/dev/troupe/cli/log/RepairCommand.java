package dev.troupe.cli.log;

import dev.troupe.journal.tools.JournalFolder;
import dev.troupe.log.segment.LogRepair;
import dev.troupe.log.segment.LogRepair.Step;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "repair",
    description = {
      "Truncates the damaged tail of a log so that it can be opened, and keeps a copy of the file.",
      "Never truncates damage that is followed by intact records."
    })
final class RepairCommand implements Callable<Integer> {

  @Spec CommandSpec spec;

  @Parameters(paramLabel = "DIR", description = LogCommand.FOLDER)
  Path dir;

  @Option(names = "--yes", description = "apply the repair; without it, only show the plan")
  boolean yes;

  private PrintWriter out;

  @Override
  public Integer call() throws IOException {
    out = spec.commandLine().getOut();
    LogFolder folder = LogFolder.find(spec, dir);
    long durable = folder.isJournal() ? JournalFolder.durable(folder.storage()) : 0;
    List<Step> steps = LogRepair.plan(folder.storage(), durable);
    List<Step> possible = steps.stream().filter(Step::isPossible).toList();
    steps.forEach(step -> out.println(describe(step)));
    if (!possible.isEmpty() && !yes) {
      out.println("Nothing was changed. To apply the repair, run the command again with --yes.");
      return 1;
    }
    for (Step step : possible) {
      apply(folder, step);
    }
    boolean isRefused = possible.size() < steps.size();
    boolean opens = folder.opens(out, isRefused || possible.stream().anyMatch(Step::wasDurable));
    if (opens && folder.isJournal() && possible.stream().anyMatch(Step::wasDurable)) {
      JournalFolder.markRaftLogsTruncated(folder.storage());
    }
    if (steps.isEmpty()) {
      out.println(opens ? "There is nothing to repair." : "Truncating would not help.");
    }
    return opens && !isRefused ? 0 : 1;
  }

  private static String describe(Step step) {
    String where = "%s, position %d: ".formatted(step.file(), step.position());
    if (!step.isPossible()) {
      return where
          + "damaged, and cannot be truncated: %s.\n".formatted(step.refused())
          + "    Restore the file from a backup, or start the node on an empty folder, as after losing its disk.";
    }
    if (step.wasDurable()) {
      String what =
          step.bytes() > 0
              ? "truncate %,d bytes. They were durable, but no record in them is intact."
                  .formatted(step.bytes())
              : "the file ends here, but more data was durable. Continue without it.";
      return where
          + what
          + "\n    Look for a backup of the file first. A Raft member loses its vote until it has caught up.";
    }
    return step.bytes() > 0
        ? where
            + "truncate %,d bytes. They look like a write torn by a crash.".formatted(step.bytes())
        : step.file() + ": rewrite its header, which is derived from the file's name.";
  }

  private void apply(LogFolder folder, Step step) throws IOException {
    String copy = LogRepair.apply(folder.storage(), step);
    out.println("%s is repaired. The original is kept as %s".formatted(step.file(), copy));
    if (folder.isJournal() && step.wasDurable()) {
      JournalFolder.putAsideIndexes(folder.storage(), step.end())
          .forEach(name -> out.println("The outdated checkpoint is kept as " + name));
    }
  }
}
