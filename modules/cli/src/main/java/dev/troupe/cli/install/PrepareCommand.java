package dev.troupe.cli.install;

import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
    name = "prepare",
    hidden = true,
    description = "Creates the class-data archive that speeds up node starts.")
public final class PrepareCommand implements Runnable {

  @Spec CommandSpec spec;

  @Override
  public void run() {
    var progress = new Progress(spec.commandLine().getErr());
    Installation.archives().ifPresent(it -> ClassData.prepare(it, progress));
  }
}
