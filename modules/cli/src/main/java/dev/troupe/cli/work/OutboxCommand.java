package dev.troupe.cli.work;

import dev.troupe.cli.support.TextFormat;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code troupe outbox}. */
@Command(name = "outbox", description = "Shows outboxes, and retries or drops their dead letters.")
public final class OutboxCommand extends WorkCommand {

  public OutboxCommand() {
    super("outboxes");
  }

  @Command(name = "list", description = "Lists them, with their lag.")
  int list() {
    return printAll("name", "lagMillis", "waiting", "deadLetters", "problem");
  }

  @Command(name = "show", description = "Shows the state of one.")
  int show(@Parameters(paramLabel = "NAME") String name) {
    return print(
        client().get(path(name)),
        it ->
            TextFormat.table(
                List.of(it), "sent", "lagMillis", "waiting", "inFlight", "deadLetters", "problem"));
  }

  @Command(
      name = "reset",
      description = "Publishes all events again, after the journal has rejected the offset.")
  int reset(@Parameters(paramLabel = "NAME") String name) {
    return print(
        client().post(path(name) + "/reset", null), it -> "it starts again from the first event\n");
  }
}
