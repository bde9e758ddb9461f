package dev.troupe.cli.journal;

import dev.troupe.cli.remote.Credentials;
import dev.troupe.cli.remote.NodeOption;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Disaster recovery for Raft groups that have permanently lost their quorum. */
@Command(
    name = "force-new-cluster",
    description = {
      "Continues the groups that have permanently lost their quorum on their surviving replicas.",
      "Acknowledged writes may be lost. Never start a node on one of the lost disks afterwards."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {NodeOption.DONE, NodeOption.REFUSED, NodeOption.BAD})
public final class ForceNewClusterCommand implements Callable<Integer> {

  @Spec CommandSpec spec;
  @Mixin Recovery recovery;
  @Mixin Credentials credentials;

  @Option(
      names = "--survivors",
      paramLabel = "URL",
      split = ",",
      required = true,
      description = "the URLs of all surviving nodes; with the cluster journal, one is enough")
  List<URI> survivors;

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description = "without the cluster journal: the group to recover, such as registers")
  String group;

  @Override
  public Integer call() throws InterruptedException {
    var nodes = survivors.stream().map(it -> credentials.client(spec, "--survivors", it)).toList();
    var first = nodes.getFirst();
    if (group == null && first.get(first.journalPath() + "/operations").status() == 404) {
      throw new ParameterException(
          spec.commandLine(), "that node has no cluster journal: name a group with --group");
    }
    return group == null ? recovery.ofJournal(first) : recovery.ofGroup(group, nodes);
  }
}
