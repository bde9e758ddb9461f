package dev.troupe.cli.install;

import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.Progress;
import dev.troupe.harness.cluster.ClusterWorld;
import dev.troupe.scenarios.fencing.Invoicing;
import dev.troupe.scenarios.stage.Clusters;
import dev.troupe.scenarios.stage.Job;
import java.util.SplittableRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
    name = "prepare",
    hidden = true,
    description =
        "Creates the class-data archive that speeds up node starts; the launcher runs "
            + "this after a build.")
public final class PrepareCommand implements Runnable {

  private static final Job JOB = Invoicing.job();

  @Spec CommandSpec spec;

  @Override
  public void run() {
    var cluster =
        Clusters.spec(Installation.newRun("prepare"), JOB, 1)
            .withArchiveCache(Installation.archives());
    var progress = new Progress(spec.commandLine().getErr());
    ClusterWorld.prepare(cluster, progress, new SplittableRandom());
  }
}
