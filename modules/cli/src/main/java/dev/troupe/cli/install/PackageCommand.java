package dev.troupe.cli.install;

import dev.troupe.cli.support.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prints the archive's path. The launcher script has already built it. */
@Command(
    name = "package",
    description =
        "Builds an archive of Troupe and prints its path. Unpacked anywhere, its "
            + "bin/troupe needs only a JDK.")
public final class PackageCommand implements Runnable {

  @Spec CommandSpec spec;

  @Option(
      names = "--production",
      description = "the archive without demos, scenarios and test tools")
  boolean production;

  @Override
  public void run() {
    Path target = Installation.folder().resolve("modules/cli/target").toAbsolutePath().normalize();
    if (!Files.isDirectory(target)) {
      throw new ParameterException(
          spec.commandLine(),
          "an archive is built from the project's sources, which %s does not contain: copy this folder instead"
              .formatted(Installation.folder()));
    }
    try (Stream<Path> files = Files.list(production ? target.resolve("production") : target)) {
      files
          .filter(file -> file.getFileName().toString().matches("troupe-.*\\.tar\\.gz"))
          .forEach(spec.commandLine().getOut()::println);
    } catch (IOException e) {
      throw new UncheckedIOException("%s cannot be listed: %s".formatted(target, e), e);
    }
  }
}
