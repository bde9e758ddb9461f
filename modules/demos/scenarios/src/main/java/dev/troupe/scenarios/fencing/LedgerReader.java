package dev.troupe.scenarios.fencing;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FinalReader;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.time.Duration;
import java.util.function.Consumer;

/** Reads the ledger when nothing is due and it has not grown for a second. */
final class LedgerReader extends FinalReader {

  private static final int PAGE = 100;

  private int turn;

  LedgerReader(ClientContext context) {
    super(context, "read-ledger", Duration.ofMillis(100), Duration.ofSeconds(1));
  }

  /** Uses any node, and switches to the next if it does not respond. */
  private void ask(long from, int limit, Consumer<Reply> then) {
    var nodes = context.world().nodes();
    context.ask(
        nodes.get(turn % nodes.size()),
        Question.get("ledger", "/ledger?from=%d&limit=%d".formatted(from, limit)),
        reply -> {
          turn += reply.found().isPresent() ? 0 : 1;
          then.accept(reply);
        });
  }

  @Override
  protected void look() {
    ask(
        1,
        1,
        seen(ledger -> saw(ledger.get("total").asText(), ledger.get("due_total").asLong() > 0)));
  }

  @Override
  protected void read() {
    page(1, JsonNodeFactory.instance.arrayNode());
  }

  private void page(long from, ArrayNode booked) {
    ask(from, PAGE, read(page -> append(page, from, booked)));
  }

  private void append(JsonNode page, long from, ArrayNode booked) {
    JsonNode entries = page.get("booked");
    entries.forEach(booked::add);
    if (booked.size() >= page.get("total").asLong()) {
      complete(page.get("due"), page.get("due_total").asLong(), booked);
    } else if (entries.isEmpty()) {
      failed(
          "the ledger returned no entries from number %d on, although it has %s"
              .formatted(from, page.get("total")));
    } else {
      page(from + entries.size(), booked);
    }
  }

  /** The last page shows the booked and the due invoices at one moment. */
  private void complete(JsonNode due, long dueTotal, ArrayNode booked) {
    if (due.size() < dueTotal) {
      failed(
          "%d invoices are due, more than the %d that fit in one reply"
              .formatted(dueTotal, due.size()));
      return;
    }
    var all = object();
    all.set("due", due);
    all.set("booked", booked);
    complete(all);
  }
}
