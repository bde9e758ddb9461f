package dev.troupe.cli.node;

import dev.troupe.node.http.Api;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code troupe endpoints}: lists the HTTP API. */
@Command(name = "endpoints", description = "Lists the HTTP endpoints of a node.")
public final class EndpointsCommand implements Runnable {

  @Spec CommandSpec spec;

  @Override
  public void run() {
    var out = spec.commandLine().getOut();
    Api.listed().forEach(out::println);
    out.flush();
  }
}
