package dev.troupe.cli.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.cli.remote.NodeClient;
import dev.troupe.cli.remote.NodeOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Forces a new cluster: the options and the procedure, under each of the command's names. */
public final class Recovery {

  @Spec(Spec.Target.MIXEE)
  CommandSpec spec;

  @Option(
      names = "--gone",
      paramLabel = "NODE",
      split = ",",
      required = true,
      description = "the nodes whose disks are lost")
  List<String> gone;

  @Option(
      names = "--yes",
      description = "make the change; without it, only report what would be lost")
  boolean yes;

  private record Survivor(NodeClient client, JsonNode status) {

    /** Compares logs as Raft elections do: by last term, and then by length. */
    static final Comparator<Survivor> NEWEST =
        Comparator.<Survivor>comparingLong(it -> it.number("last_term"))
            .thenComparingLong(it -> it.number("last"));

    long number(String name) {
      return status.path(name).asLong();
    }
  }

  /** Recovers all groups of an application, whose node finds the survivors itself. */
  int ofJournal(NodeClient node) throws InterruptedException {
    var request =
        JsonNodeFactory.instance.objectNode().put("type", "force-new-cluster").put("dry_run", !yes);
    gone.forEach(request.putArray("lost_nodes")::add);
    return RemoteOperation.print(spec, node, request, JournalText::recovery);
  }

  /**
   * Uses the member with the most up-to-date log, which has every committed entry that survives.
   */
  public int ofGroup(String group, List<NodeClient> survivors) {
    var members = new ArrayList<Survivor>();
    for (NodeClient client : survivors) {
      var reply = client.get("/groups/" + group);
      if (!reply.isOk()) {
        return NodeOption.told(spec, reply, JsonNode::toString);
      }
      members.add(new Survivor(client, reply.body()));
    }
    Survivor newest = members.stream().max(Survivor.NEWEST).orElseThrow();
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
