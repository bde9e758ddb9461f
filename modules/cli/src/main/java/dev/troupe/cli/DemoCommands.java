package dev.troupe.cli;

import dev.troupe.cli.catalog.ListCommand;
import dev.troupe.cli.catalog.PatternsCommand;
import dev.troupe.cli.check.CheckCommand;
import dev.troupe.cli.detector.DetectorCommand;
import dev.troupe.cli.install.PackageCommand;
import dev.troupe.cli.install.PrepareCommand;
import dev.troupe.cli.mutation.MutantsCommand;
import dev.troupe.cli.run.RunCommand;
import dev.troupe.cli.support.Installation;
import dev.troupe.cli.up.UpCommand;
import dev.troupe.harness.script.ScriptException;
import dev.troupe.harness.world.WorldException;
import dev.troupe.mutants.MutantException;
import dev.troupe.scenarios.UnknownScenarioException;
import java.util.List;

/**
 * The commands that need the demos, the scenarios or the test tools, which the production archive
 * omits.
 */
final class DemoCommands {
  static final List<Class<?>> ALL =
      List.of(
          RunCommand.class,
          CheckCommand.class,
          DetectorCommand.class,
          UpCommand.class,
          ListCommand.class,
          PatternsCommand.class,
          MutantsCommand.class,
          PackageCommand.class,
          PrepareCommand.class);

  private DemoCommands() {}

  /** The class path of a user's project has the launcher, but none of the demos. */
  static List<Class<?>> available() {
    return Installation.project().isPresent() ? List.of(RunCommand.class, UpCommand.class) : ALL;
  }

  static boolean isBadInput(Exception e) {
    return e instanceof ScriptException
        || e instanceof UnknownScenarioException
        || e instanceof MutantException
        || e instanceof WorldException;
  }

  static String[] problems(Exception e) {
    return e instanceof ScriptException bad
        ? bad.problems().toArray(String[]::new)
        : new String[] {e.getMessage()};
  }
}
