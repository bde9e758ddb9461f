package dev.troupe.cli.support;

import dev.troupe.scenarios.stage.Clusters;
import java.time.Duration;
import picocli.CommandLine.Option;

/** An option of every command that starts a cluster. */
public final class StartLimit {

  @Option(
      names = "--start-limit",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "how long the nodes may take to start; default 90s, more on a slow machine")
  public Duration limit = Clusters.START_LIMIT;
}
