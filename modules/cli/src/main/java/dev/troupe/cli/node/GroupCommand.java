package dev.troupe.cli.node;

import dev.troupe.cli.journal.Recovery;
import dev.troupe.cli.remote.Credentials;
import dev.troupe.cli.remote.NodeOption;
import dev.troupe.cli.support.CommandGroup;
import java.net.URI;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The former name of {@code troupe force-new-cluster --group}. */
@Command(
    name = "group",
    hidden = true,
    description = "Forces a new cluster for a Raft group that has permanently lost its quorum.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {NodeOption.DONE, NodeOption.REFUSED, NodeOption.BAD})
public final class GroupCommand extends CommandGroup {

  @Mixin Credentials credentials;

  @Command(
      name = "force-new-cluster",
      description = "The same as 'troupe force-new-cluster --group'.")
  int forceNewCluster(
      @Parameters(paramLabel = "NAME") String group,
      @Option(names = "--survivors", paramLabel = "URL", split = ",", required = true)
          List<URI> survivors,
      @Mixin Recovery recovery) {
    return recovery.ofGroup(
        group, survivors.stream().map(it -> credentials.client(spec, "--survivors", it)).toList());
  }
}
