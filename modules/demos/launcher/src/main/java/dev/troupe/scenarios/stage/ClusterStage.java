package dev.troupe.scenarios.stage;

import dev.troupe.harness.script.Fault;
import dev.troupe.harness.support.Tooling;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.fault.UserCodeFault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Real JVMs, accessed over HTTP.
 *
 * @param archiveCache the folder of class-data archives, for faster startup
 * @param startLimit how long the nodes may take to start
 */
public record ClusterStage(Optional<Path> archiveCache, Duration startLimit) implements Stage {

  /** Creates a stage without archives and with the default start limit. */
  public ClusterStage() {
    this(Optional.empty(), Clusters.START_LIMIT);
  }

  @Override
  public String world() {
    return "cluster";
  }

  @Override
  public String stamped(Duration now, String line) {
    return line;
  }

  @Override
  public Scene open(Side side, Consumer<String> progress) {
    for (Fault.Action action : side.faults()) {
      if (action instanceof Fault.OnNodes(var target, UserCodeFault code)) {
        throw WorldException.needsSimulation(code);
      }
    }
    Path folder =
        side.folder()
            .orElseThrow(() -> new IllegalArgumentException("real nodes need a folder for data"));
    side.nodes().forEach(node -> delete(folder.resolve(node.id())));
    var spec =
        Clusters.spec(folder, side).withStartLimit(startLimit).withArchiveCache(archiveCache);
    return Clusters.open(spec, side.job(), progress, new SplittableRandom(side.seed()));
  }

  /**
   * Deletes the files of an earlier run in the same folder, which the node would otherwise recover.
   */
  private static void delete(Path node) {
    try {
      Tooling.deleteFolder(node);
    } catch (IOException e) {
      throw new WorldException(
          "Cannot delete the files of an earlier run in %s (%s): choose another folder"
              .formatted(node, e),
          e);
    }
  }
}
