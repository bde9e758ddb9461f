package dev.troupe.cli.install;

import dev.troupe.cli.support.Installation;
import dev.troupe.harness.cluster.ClusterWorld;
import dev.troupe.scenarios.fencing.Invoicing;
import dev.troupe.scenarios.stage.Clusters;
import dev.troupe.scenarios.stage.Job;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Decides when to create the class-data archive, which speeds up the start of nodes. */
public final class ClassData {

  private ClassData() {}

  /** Returns the folder with the archive for a job's nodes. A user's class path is not archived. */
  public static Optional<Path> of(Job job, Consumer<String> progress) {
    return Installation.archives()
        .filter(it -> !job.isUsers())
        .flatMap(it -> unlessFirstUse(it, progress));
  }

  /**
   * Returns the folder with the archive, or empty for the first command that starts a cluster.
   * Creating the archive takes as long as it saves in five starts, so the second command does that.
   */
  public static Optional<Path> unlessFirstUse(Path folder, Consumer<String> progress) {
    boolean isFirstUse = folder.toFile().mkdirs();
    if (isFirstUse) {
      return Optional.empty();
    }
    prepare(folder, progress);
    return Optional.of(folder);
  }

  /** Creates the archive from a trial start of one node, unless it exists. */
  public static void prepare(Path folder, Consumer<String> progress) {
    var trial = Clusters.spec(folder, Invoicing.job(), 1).withArchiveCache(Optional.of(folder));
    ClusterWorld.prepare(trial, progress, new SplittableRandom());
  }
}
