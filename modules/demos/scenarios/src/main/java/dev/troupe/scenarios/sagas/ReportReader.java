package dev.troupe.scenarios.sagas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FinalReader;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.time.Duration;
import java.util.function.Consumer;

/** Reads the payment service's records and their view, once both are stable. */
final class ReportReader extends FinalReader {

  /** Longer than the backoff of an order's retry, and of a view after a failure. */
  private static final Duration QUIET = Duration.ofSeconds(3);

  private static final String OWNER = "payments";
  private static final int ENTRIES_PER_PAGE = 50;
  private static final int DAYS_PER_PAGE = 100;

  private final ClientContext context;

  ReportReader(ClientContext context) {
    super(context, "read-payments", Duration.ofMillis(200), QUIET);
    this.context = context;
  }

  private void ask(String path, Consumer<Reply> then) {
    context.api().ask(OWNER, Question.get("report", path), then);
  }

  @Override
  protected void look() {
    ask(
        "/payments?limit=1",
        seen(
            books ->
                ask(
                    "/payments/by-day?limit=1",
                    seen(view -> saw(books.path("total") + " " + view, false)))));
  }

  @Override
  protected void read() {
    var all = JsonNodeFactory.instance.objectNode();
    all.putArray("entries");
    all.putArray("days");
    entries(1, all);
  }

  private void entries(int from, ObjectNode all) {
    ask(
        "/payments?from=%d&limit=%d".formatted(from, ENTRIES_PER_PAGE),
        read(
            page -> {
              var entries = (ArrayNode) all.get("entries");
              for (JsonNode entry : page.path("entries")) {
                var one = entries.addObject();
                one.set("kind", entry.path("kind"));
                one.set("order", entry.path("order"));
                one.set("at", entry.path("at"));
                one.put("cents", entry.path("facts").path("cents").asLong());
              }
              if (page.path("entries").size() < ENTRIES_PER_PAGE) {
                days(1, all);
              } else {
                entries(from + ENTRIES_PER_PAGE, all);
              }
            }));
  }

  private void days(int from, ObjectNode all) {
    ask(
        "/payments/by-day?from=%d&limit=%d".formatted(from, DAYS_PER_PAGE),
        read(
            page -> {
              page.path("days").forEach(((ArrayNode) all.get("days"))::add);
              if (page.path("days").size() < DAYS_PER_PAGE) {
                complete(all);
              } else {
                days(from + DAYS_PER_PAGE, all);
              }
            }));
  }
}
