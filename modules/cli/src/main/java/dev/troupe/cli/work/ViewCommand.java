package dev.troupe.cli.work;

import dev.troupe.cli.support.TextFormat;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe view}. */
@Command(
    name = "view",
    description = "Shows and rebuilds views, and retries or drops their failed events.")
public final class ViewCommand extends WorkCommand {

  public ViewCommand() {
    super("views");
  }

  @Command(name = "list", description = "Lists them, with their lag.")
  int list() {
    return printAll("name", "lag_ms", "waiting", "dead_letters", "problem");
  }

  @Command(name = "show", description = "Shows the state and the generations of one.")
  int show(@Parameters(paramLabel = "NAME") String name) {
    return print(
        client().get(path(name)),
        it ->
            TextFormat.table(List.of(it), "lag_ms", "waiting", "dead_letters", "problem")
                + "\nGenerations:\n"
                + TextFormat.table(it.path("generations"), "number", "version", "state", "events"));
  }

  @Command(
      name = "rebuild",
      description = "Builds a new generation, while the current one keeps serving.")
  int rebuild(
      @Parameters(paramLabel = "NAME") String name,
      @Option(
              names = "--reset",
              description =
                  "let it take over even with fewer events, as after a restore of the journal")
          boolean reset) {
    return print(
        client().post(path(name) + "/rebuild?reset=" + reset, null),
        it -> "the rebuild has begun: follow it with 'view show'\n");
  }
}
