package dev.troupe.cli.catalog;

import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.TextFormat;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.ScriptException;
import dev.troupe.scenarios.Scripts;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(name = "list", description = "Lists the scenarios.")
public final class ListCommand implements Callable<Integer> {

  private static final String INDENT = "    ";

  @Spec CommandSpec spec;

  /** An invalid script is reported without hiding the others. */
  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    int code = ExitCode.OK;
    for (String name : Scripts.names(Installation.scenarios())) {
      try {
        show(out, name, Scripts.named(name, Installation.scenarios()));
      } catch (ScriptException bad) {
        bad.problems().forEach(problem -> err.println("troupe: " + problem));
        code = ExitCode.USAGE;
      }
    }
    out.println("Run one:   " + Installation.command() + " run NAME");
    out.println("They are in " + Installation.scenarios().toAbsolutePath().normalize());
    out.flush();
    return code;
  }

  private static void show(PrintWriter out, String name, Script script) {
    out.println(name + "  (" + String.join(", ", script.patterns()) + ")");
    out.print(TextFormat.wrapped(script.story(), INDENT));
    script
        .twin()
        .ifPresent(
            twin ->
                out.print(
                    TextFormat.wrapped(
                        "Its naive twin lacks %s, and must break %s."
                            .formatted(twin.of(), twin.mustBreak()),
                        INDENT)));
    out.println();
  }
}
