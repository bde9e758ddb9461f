package dev.troupe.cli.lock;

import static dev.troupe.cli.remote.NodeClient.encoded;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.remote.Credentials;
import dev.troupe.cli.remote.JsonOption;
import dev.troupe.cli.remote.NodeOption;
import dev.troupe.cli.support.CommandGroup;
import dev.troupe.cli.support.DurationConverter;
import dev.troupe.cli.support.TextFormat;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The distributed equivalent of {@code flock}. */
@Command(
    name = "lock",
    description =
        "Runs a command while holding a distributed lock, or lists, shows and frees locks.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {NodeOption.DONE, NodeOption.REFUSED, NodeOption.BAD})
public final class LockCommand extends CommandGroup {

  @Option(
      names = "--node",
      paramLabel = "URL",
      split = ",",
      defaultValue = "${env:TROUPE_NODE}",
      scope = ScopeType.INHERIT,
      description =
          "a node's address, such as http://127.0.0.1:8080. Repeat the option or separate addresses with commas to fail over. Default: the variable TROUPE_NODE")
  List<URI> nodes;

  @Mixin Credentials credentials;

  @Mixin JsonOption json;

  @Command(
      name = "acquire",
      description = {
        "Waits for the lock, runs the command, and releases the lock when the command and its child processes have exited.",
        "The fencing token is in TROUPE_TOKEN: send it with every write, to a resource that rejects lower tokens. If the lease cannot be renewed, all of these processes get SIGTERM, and SIGKILL before the lease expires."
      },
      exitCodeListHeading = "%nExit codes:%n",
      exitCodeList = {
        "the command's exit code, or",
        "1:the lock was not acquired in time, or was lost",
        NodeOption.BAD
      })
  int acquire(
      @Parameters(index = "0", paramLabel = "NAME", description = "the name of the lock")
          String name,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "COMMAND",
              description = "the command and its arguments, after --")
          List<String> command,
      @Option(
              names = "--wait",
              paramLabel = "TIME",
              converter = DurationConverter.class,
              description = "how long to wait for the lock, such as 30s. Default: indefinitely")
          Duration wait,
      @Option(
              names = "--ttl",
              paramLabel = "TIME",
              converter = DurationConverter.class,
              defaultValue = "10s",
              description =
                  "the lease's TTL: how long the lock stays held if this machine fails. Default: 10s")
          Duration lease)
      throws InterruptedException {
    var locked = new LockedRun(nodes(), path(name), lease, spec.commandLine().getErr());
    return locked.run(command, wait);
  }

  @Command(name = "show", description = "Shows the holders of a lock and its waiters.")
  int show(@Parameters(paramLabel = "NAME") String name) {
    return NodeOption.told(
        spec, nodes().send(node -> node.get(path(name))), json.or(LockCommand::shown));
  }

  @Command(name = "list", description = "Lists the locks that are in use.")
  int list(
      @Option(
              names = "--after",
              paramLabel = "NAME",
              defaultValue = "",
              description = "those after this one")
          String after) {
    return NodeOption.told(
        spec,
        nodes().send(node -> node.get("/locks?after=" + encoded(after))),
        json.or(
            it ->
                TextFormat.table(it.path("locks"), "name", "holders", "waiting")
                    + TextFormat.nextPage(it, "locks", "name")));
  }

  @Command(
      name = "revoke",
      description =
          "Ends a holder's lease, which frees all its locks, keys and claimed jobs. The holder continues until its next renewal, so only fencing tokens stop its writes.")
  int revoke(@Parameters(paramLabel = "LEASE", description = "as 'show' prints it") long lease) {
    return NodeOption.told(
        spec,
        nodes().send(node -> node.delete("/leases/" + lease)),
        json.or(it -> it.path("lived").asBoolean() ? "revoked\n" : "there is no such lease now\n"));
  }

  private NodeFailover nodes() {
    List<URI> addresses =
        nodes == null || nodes.isEmpty() ? Collections.singletonList(null) : nodes;
    return new NodeFailover(
        addresses.stream().map(node -> credentials.client(spec, "--node", node)).toList());
  }

  private static String shown(JsonNode view) {
    var text = new StringBuilder();
    for (JsonNode holder : view.path("holders")) {
      text.append(
          "holder: %s (lease %s, token %s)%n"
              .formatted(
                  TextFormat.clean(holder.path("note").asText()),
                  holder.path("lease").asText(),
                  holder.path("token").asText()));
    }
    text.append(text.isEmpty() ? "no holder\n" : "");
    text.append("waiters: %s%n".formatted(view.path("waiting").asText()));
    for (JsonNode waiter : view.path("queue")) {
      text.append(
          "  %s (lease %s)%n"
              .formatted(
                  TextFormat.clean(waiter.path("note").asText()), waiter.path("lease").asText()));
    }
    return text.toString();
  }

  private static String path(String name) {
    return "/locks/" + encoded(name);
  }
}
