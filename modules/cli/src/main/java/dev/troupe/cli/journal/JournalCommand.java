package dev.troupe.cli.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.cli.remote.NodeOption;
import dev.troupe.cli.support.CommandGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The client of the routes of {@code troupe-management}. */
@Command(
    name = "journal",
    description = {
      "Shows and operates the cluster journal of an application.",
      "The application needs troupe-management, and --node is the URL of its Pekko Management, such as http://127.0.0.1:7626. An operation continues on the node if this command is interrupted."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {NodeOption.DONE, NodeOption.REFUSED, NodeOption.BAD})
public final class JournalCommand extends CommandGroup {

  private static final String FILE = "an absolute path on that node, not on this machine";

  @Mixin NodeOption node;

  @Command(
      name = "status",
      description =
          "Shows leaders, voters, lag, disk use, and how many more failures are tolerated.",
      exitCodeListHeading = "%nExit codes:%n",
      exitCodeList = {
        "0:the journal is healthy",
        "1:it has a problem or is being resized, or the node rejected the request",
        NodeOption.BAD
      })
  int status(@Option(names = "--json", description = "print the node's response") boolean json) {
    var reply = node.client().get(node.client().journalPath());
    int code = node.told(reply, json ? it -> it.toPrettyString() + "\n" : JournalText::status);
    return code == ExitCode.OK && !JournalText.isHealthy(reply.body()) ? ExitCode.SOFTWARE : code;
  }

  @Command(name = "members", description = "Lists the nodes with their replicas and disk use.")
  int members() {
    return node.told(node.client().get(node.client().journalPath()), JournalText::members);
  }

  @Command(
      name = "operations",
      description = "Lists the running and recent operations of one node.")
  int operations() {
    return node.told(
        node.client().get(node.client().journalPath() + "/operations"), JournalText::operations);
  }

  @Command(
      name = "resize",
      description = "Moves the replicas to these nodes while actors keep writing.")
  int resize(
      @Parameters(
              paramLabel = "NODE",
              split = ",",
              arity = "1..*",
              description = "all nodes that will store the journal")
          List<String> nodes,
      @Option(
              names = "--replication-factor",
              paramLabel = "N",
              required = true,
              description = "the number of voters of each group: 3 tolerates one failure, 5 two")
          int factor)
      throws InterruptedException {
    var request = request("resize").put("replication_factor", factor);
    nodes.forEach(request.putArray("nodes")::add);
    return run(request, JournalText::status);
  }

  @Command(name = "replace", description = "Moves all replicas of one node to another.")
  int replace(
      @Parameters(
              index = "0",
              paramLabel = "OLD",
              description = "the node to remove; it may be down")
          String oldNode,
      @Parameters(
              index = "1",
              paramLabel = "NEW",
              description = "the running node that takes its place")
          String newNode)
      throws InterruptedException {
    return run(
        request("replace").put("old_node", oldNode).put("new_node", newNode), JournalText::status);
  }

  @Command(
      name = "backup",
      description = "Writes a backup to a new file on the node, and verifies it.")
  int backup(@Parameters(paramLabel = "FILE", description = FILE) String file)
      throws InterruptedException {
    return run(
        request("backup").put("file", file), it -> JournalText.backup("Wrote and verified", it));
  }

  @Command(
      name = "verify",
      description = {
        "Checks a backup file or folder, and prints the times that it can restore, and the gaps.",
        "It needs no running node. With --node, the path is on that node."
      },
      exitCodeListHeading = "%nExit codes:%n",
      exitCodeList = {
        "0:every file is intact, and none is known to be missing",
        "1:a file is damaged or missing, or the node rejected the request",
        NodeOption.BAD
      })
  int verify(
      @Parameters(
              paramLabel = "FILE",
              description = "a path on this machine, or an absolute one on the node")
          String file)
      throws InterruptedException {
    return node.isGiven()
        ? run(request("verify").put("file", file), it -> JournalText.backup("Verified", it))
        : new LocalVerification(spec).run(file);
  }

  @Command(
      name = "promote",
      description = "Lets a restored copy begin its sagas, jobs, schedules, outboxes and backups.")
  int promote() throws InterruptedException {
    return run(
        request("promote"),
        none -> "Promoted the copy. Its nodes begin their work within seconds.\n");
  }

  @Command(
      name = "reset-backups",
      description =
          "Gives up the backup repository, after its volume was lost, a file was damaged, or backups were switched off. The next backup starts with a base. It deletes no file.")
  int resetBackups() throws InterruptedException {
    return run(
        request("reset-backups"),
        none ->
            "No repository is in use now. The next node that writes a backup starts one in its folder.\n");
  }

  @Command(
      name = "evict-consumer",
      description = "Releases the deleted events that are kept for an outbox or view that is gone.")
  int evictConsumer(
      @Parameters(paramLabel = "NAME", description = "its name, as the status shows it")
          String name)
      throws InterruptedException {
    return run(
        request("evict-consumer").put("consumer", name),
        none -> "Evicted the consumer. The next compaction frees the space.\n");
  }

  @Command(
      name = "restore",
      description = {
        "Restores a backup file or folder on the node into an empty journal.",
        "Deprecated: use the setting restore-to, and then promote."
      })
  int restore(
      @Parameters(paramLabel = "FILE", description = FILE) String file,
      @Option(
              names = "--until",
              paramLabel = "TIME",
              description =
                  "restore a folder to this time, such as 2027-01-31T14:05:00Z (default: the newest state)")
          Optional<String> until)
      throws InterruptedException {
    var request =
        until.map(it -> request("restore-until").put("until", it)).orElse(request("restore"));
    return run(request.put("file", file), it -> JournalText.backup("Restored", it));
  }

  @Command(
      name = "compact",
      description = "Rewrites the files of all replicas without their deleted data.")
  int compact() throws InterruptedException {
    return run(request("compact"), none -> "Compacted the files of all replicas.\n");
  }

  @Command(
      name = "delete-group",
      description = "Deletes a leader's job or a state machine that no node runs, with its data.")
  int deleteGroup(
      @Parameters(paramLabel = "GROUP", description = "its name, as the status shows it")
          String group)
      throws InterruptedException {
    return run(
        request("delete-group").put("group", group), none -> "Deleted the group " + group + ".\n");
  }

  @Command(
      name = "force-new-cluster",
      hidden = true,
      description = "The same as 'troupe force-new-cluster'.")
  int forceNewCluster(@Mixin Recovery recovery) throws InterruptedException {
    return recovery.ofJournal(node.client());
  }

  private static ObjectNode request(String type) {
    return JsonNodeFactory.instance.objectNode().put("type", type);
  }

  private int run(JsonNode request, Function<JsonNode, String> text) throws InterruptedException {
    return RemoteOperation.print(spec, node.client(), request, text);
  }
}
