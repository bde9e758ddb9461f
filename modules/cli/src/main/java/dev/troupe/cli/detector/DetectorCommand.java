package dev.troupe.cli.detector;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
    name = "detector",
    description = "Compares failure detectors by detection time and false positives.",
    subcommands = DetectorReplayCommand.class)
public final class DetectorCommand implements Runnable {

  @Spec CommandSpec spec;

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
