package dev.troupe.cli.node;

import dev.troupe.management.api.Json;
import dev.troupe.node.http.Api;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code troupe endpoints}: lists the HTTP API. */
@Command(name = "endpoints", description = "Lists the HTTP endpoints of a node.")
public final class EndpointsCommand implements Runnable {

  @Spec CommandSpec spec;

  @Option(
      names = "--openapi",
      description = "prints the OpenAPI document, which a node serves at /openapi.json")
  boolean openApi;

  @Override
  public void run() {
    var out = spec.commandLine().getOut();
    if (openApi) {
      out.println(Json.tree(Api.openApi()).toPrettyString());
    } else {
      Api.listed().forEach(out::println);
    }
    out.flush();
  }
}
