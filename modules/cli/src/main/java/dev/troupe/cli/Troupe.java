package dev.troupe.cli;

import dev.troupe.cli.journal.ForceNewClusterCommand;
import dev.troupe.cli.journal.JournalCommand;
import dev.troupe.cli.lock.LockCommand;
import dev.troupe.cli.log.LogCommand;
import dev.troupe.cli.node.EndpointsCommand;
import dev.troupe.cli.node.GroupCommand;
import dev.troupe.cli.node.NodeCommand;
import dev.troupe.cli.saga.SagaCommand;
import dev.troupe.cli.store.StoreCommand;
import dev.troupe.cli.support.CommandGroup;
import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.Memory;
import dev.troupe.cli.work.JobsCommand;
import dev.troupe.cli.work.OutboxCommand;
import dev.troupe.cli.work.ViewCommand;
import dev.troupe.core.TroupeVersion;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.log.storage.StorageLockedException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of the command line. */
@Command(
    name = Troupe.NAME,
    description =
        "Patterns of distributed systems as Apache Pekko actor protocols: run them, and break them.",
    subcommands = {
      NodeCommand.class,
      SagaCommand.class,
      JobsCommand.class,
      OutboxCommand.class,
      ViewCommand.class,
      StoreCommand.class,
      LockCommand.class,
      GroupCommand.class,
      JournalCommand.class,
      ForceNewClusterCommand.class,
      LogCommand.class,
      EndpointsCommand.class
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success; for run: the pattern passed and its twin failed; for check: valid",
      "1:for run: the pattern failed; for check: invalid; for mutants: one was not "
          + "caught; for up --chaos: the cluster did not recover",
      "2:bad input, or the command cannot run on this machine; nothing was checked",
      "3:for run: inconclusive; for check: unknown",
      "70:an internal error in Troupe; its stack trace is printed"
    },
    footer = {
      "%nEnvironment:",
      "  TROUPE_MEMORY  the memory limit of this command, such as 800m or 4g; default "
          + "half of the machine's. A sweep divides it among its processes; cluster nodes "
          + "have their own small heaps",
      "  TROUPE_JAVA_OPTIONS  further JVM options, separated by spaces; they override Troupe's"
    })
public final class Troupe extends CommandGroup {

  static final String NAME = "troupe";

  /**
   * EX_SOFTWARE from BSD's sysexits. Java's code for an uncaught exception, 1, has another meaning.
   */
  static final int DEFECT = 70;

  /** False in the production archive. */
  private static final boolean HAS_DEMOS =
      Troupe.class.getResource("/dev/troupe/scenarios/Scripts.class") != null;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "shows this help")
  boolean help;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "shows the versions of Troupe and Java")
  boolean version;

  public static void main(String[] args) {
    try {
      run(args);
    } catch (Throwable defect) { // Java would exit with 1, which has another meaning here
      defect.printStackTrace();
      System.exit(DEFECT);
    }
  }

  private static void run(String[] args) {
    // Ignore the locale: terminals without UTF-8 are rare, but an unset locale is common.
    var troupe = commandLine().setOut(utf8(System.out)).setErr(utf8(System.err));
    int code = execute(troupe, args);
    troupe.getOut().flush();
    troupe.getErr().flush();
    if (code != NodeCommand.STAYS) {
      System.exit(code);
    }
  }

  private static PrintWriter utf8(OutputStream stream) {
    return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
  }

  public static CommandLine commandLine() {
    var root = new CommandLine(new Troupe());
    root.getCommandSpec()
        .version("troupe " + TroupeVersion.NUMBER, "Java ${java.version} (${java.vendor})");
    if (HAS_DEMOS) {
      DemoCommands.available().forEach(root::addSubcommand);
    }
    return RenamedCommands.install(root)
        .setParameterExceptionHandler(Troupe::badParameter)
        .setExecutionExceptionHandler((e, command, parsed) -> failed(e, command));
  }

  /** Also catches {@link Error}, which bypasses picocli's handlers. */
  public static int execute(CommandLine troupe, String... args) {
    // An argument of a locked command, such as curl's @body.json, is not a file of options.
    if (args.length > 0 && args[0].equals("lock") && List.of(args).contains("--")) {
      troupe.setExpandAtFiles(false);
    }
    try {
      return isText(troupe, args) ? troupe.execute(args) : ExitCode.USAGE;
    } catch (Error defect) {
      return defect(defect, troupe);
    }
  }

  /** Java replaces malformed UTF-8 in arguments, which would silently change a name. */
  private static boolean isText(CommandLine troupe, String... args) {
    for (String arg : args) {
      if (arg.indexOf('\uFFFD') >= 0) {
        refused(
            troupe,
            "the argument '%s' is not UTF-8: enter it in UTF-8; rename a file whose name is in another encoding"
                .formatted(arg));
        return false;
      }
    }
    return true;
  }

  private static int badParameter(ParameterException e, String[] args) {
    var command = e.getCommandLine();
    String unknown = e instanceof UnmatchedArgumentException un ? UnknownArguments.told(un) : "";
    command.getErr().println("troupe: " + (unknown.isEmpty() ? e.getMessage() : unknown));
    command.getErr().println("See: " + called(command) + " --help");
    return ExitCode.USAGE;
  }

  /** Returns the command as the user types it: {@code scripts/troupe saga list}. */
  private static String called(CommandLine command) {
    return Installation.command()
        + command.getCommandSpec().qualifiedName().substring(NAME.length());
  }

  /** Reports an error that the user can fix in one sentence. Anything else is an internal error. */
  private static int failed(Exception e, CommandLine command) {
    return switch (e) {
      case SettingsException bad -> refused(command, bad.getMessage());
      case StorageLockedException bad ->
          refused(
              command,
              bad.getMessage() + " A copy of the folder can be inspected while the node runs.");
      case IOException bad -> refused(command, bad.getMessage());
      case UncheckedIOException bad -> refused(command, bad.getMessage());
      case Exception bad when HAS_DEMOS && DemoCommands.isBadInput(bad) ->
          refused(command, DemoCommands.problems(bad));
      default -> defect(e, command);
    };
  }

  private static int refused(CommandLine command, String... reasons) {
    for (String reason : reasons) {
      command.getErr().println("troupe: " + reason);
    }
    return ExitCode.USAGE;
  }

  private static int defect(Throwable defect, CommandLine command) {
    for (Throwable cause = defect; cause != null; cause = cause.getCause()) {
      if (cause instanceof OutOfMemoryError) {
        return refused(command, "this takes more memory than there is. " + Memory.remedy(0));
      }
    }
    command
        .getErr()
        .println("troupe: an internal error in Troupe; please report it with this stack trace:");
    defect.printStackTrace(command.getErr());
    return DEFECT;
  }
}
