package dev.troupe.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.support.CommandGroup;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A group of commands that each send a request to a node and print the response. */
@Command(
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {NodeOption.DONE, NodeOption.REFUSED, NodeOption.BAD})
public abstract class RemoteCommands extends CommandGroup {
  @Mixin public NodeOption node;
  @Mixin JsonOption json;

  /** Prints a response as this text or as JSON, or prints its error, and returns the exit code. */
  public final int print(NodeClient.Reply reply, Function<JsonNode, String> text) {
    return node.told(reply, json.or(text));
  }
}
