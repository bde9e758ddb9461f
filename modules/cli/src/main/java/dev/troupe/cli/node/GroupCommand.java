package dev.troupe.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.cli.remote.Credentials;
import dev.troupe.cli.remote.NodeClient;
import dev.troupe.cli.remote.NodeOption;
import dev.troupe.cli.support.CommandGroup;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Disaster recovery for a Raft group that has permanently lost its quorum. */
@Command(
    name = "group",
    description = "Forces a new cluster for a Raft group that has permanently lost its quorum.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {NodeOption.DONE, NodeOption.REFUSED, NodeOption.BAD})
public final class GroupCommand extends CommandGroup {

  @Mixin Credentials credentials;

  private record Left(URI at, NodeClient client, JsonNode status) {

    /** Compares logs as Raft elections do: by last term, and then by length. */
    static final Comparator<Left> NEWEST =
        Comparator.<Left>comparingLong(left -> left.number("last_term"))
            .thenComparingLong(left -> left.number("last"));

    long number(String name) {
      return status.path(name).asLong();
    }
  }

  /**
   * Uses the member with the most up-to-date log, which has every committed entry that survives.
   */
  @Command(
      name = "force-new-cluster",
      description = {
        "Makes the surviving nodes a new group, starting from the most up-to-date log among them.",
        "Use it only if the other voters' disks are permanently lost: if one of them "
            + "returns with its disk, there are two groups."
      })
  int foundAnew(
      @Parameters(paramLabel = "NAME", description = "the group, such as registers") String group,
      @Option(
              names = "--gone",
              paramLabel = "NODE",
              split = ",",
              required = true,
              description = "the voters whose disks are lost, such as node-2,node-3")
          List<String> gone,
      @Option(
              names = "--survivors",
              paramLabel = "URL",
              split = ",",
              required = true,
              description = "the URLs of all surviving nodes of the group")
          List<URI> left,
      @Option(
              names = "--yes",
              description = "make the change; without it, only report what would be lost")
          boolean yes) {
    var members = new ArrayList<Left>();
    for (URI at : left) {
      NodeClient client = credentials.client(spec, "--survivors", at);
      var reply = client.get("/groups/" + group);
      if (!reply.isOk()) {
        return NodeOption.told(spec, reply, JsonNode::toString);
      }
      members.add(new Left(at, client, reply.body()));
    }
    Left newest = members.stream().max(Left.NEWEST).orElseThrow();
    say(
        "The newest log is %s's: %d entries, the last of term %d."
            .formatted(
                newest.status().path("node").asText(),
                newest.number("last"),
                newest.number("last_term")));
    say(
        "Writes acknowledged after that are lost: only %s had them."
            .formatted(String.join(" and ", gone)));
    if (!yes) {
      say("Nothing was done. To force the new cluster, repeat the command with --yes.");
      return 0;
    }
    // The former path also reaches nodes that are not upgraded yet.
    var body = JsonNodeFactory.instance.objectNode();
    gone.forEach(body.putArray("gone")::add);
    return NodeOption.told(
        spec,
        newest.client().post("/groups/%s/founding".formatted(group), body),
        founded ->
            "%s has the voters %s now. Add others: PUT /groups/%s/members/NODE?as=learner, then ?as=voter%n"
                .formatted(group, founded.path("voters"), group));
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }
}
