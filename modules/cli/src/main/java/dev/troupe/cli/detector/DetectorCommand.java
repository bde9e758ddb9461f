package dev.troupe.cli.detector;

import dev.troupe.cli.support.CommandGroup;
import picocli.CommandLine.Command;

@Command(
    name = "detector",
    description = "Compares failure detectors by detection time and false positives.",
    subcommands = DetectorReplayCommand.class)
public final class DetectorCommand extends CommandGroup {}
