package dev.troupe.cli.support;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that only groups subcommands. Without one, it prints its usage. */
public abstract class CommandGroup implements Runnable {

  @Spec protected CommandSpec spec;

  @Override
  public final void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
