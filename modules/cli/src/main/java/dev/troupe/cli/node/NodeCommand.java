package dev.troupe.cli.node;

import dev.troupe.node.NodeMain;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "node",
    description = "Runs one node in the foreground, as a service or container would.")
public final class NodeCommand implements Callable<Integer> {

  /** The node keeps running after the command returns, and exits the process itself. */
  public static final int STAYS = -1;

  @Parameters(paramLabel = "FILE", description = "the node's configuration; see conf/node.conf")
  Path file;

  @Override
  public Integer call() {
    NodeMain.main(new String[] {file.toString()});
    return STAYS;
  }
}
