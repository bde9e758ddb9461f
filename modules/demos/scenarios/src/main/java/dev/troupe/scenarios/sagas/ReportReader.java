package dev.troupe.scenarios.sagas;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FinalReader;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Reads the payment service's records and their view, once both are stable. */
final class ReportReader extends FinalReader {

  /** Longer than the backoff of an order's retry, and of a view after a failure. */
  private static final Duration QUIET = Duration.ofSeconds(3);

  private static final String OWNER = "payments";
  private static final int ENTRIES_PER_PAGE = 50;
  private static final int DAYS_PER_PAGE = 100;

  ReportReader(ClientContext context) {
    super(context, "read-payments", Duration.ofMillis(200), QUIET);
  }

  private void ask(String path, Consumer<Reply> then) {
    context.ask(OWNER, Question.get("report", path), then);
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
    var all = object();
    var entries = all.putArray("entries");
    var days = all.putArray("days");
    Runnable readDays =
        () -> pages("/payments/by-day", "days", 1, DAYS_PER_PAGE, days::add, () -> complete(all));
    pages("/payments", "entries", 1, ENTRIES_PER_PAGE, it -> entries.add(summary(it)), readDays);
  }

  private static ObjectNode summary(JsonNode entry) {
    var summary = object();
    List.of("kind", "order", "at").forEach(field -> summary.set(field, entry.path(field)));
    return summary.put("cents", entry.path("facts").path("cents").asLong());
  }

  /** Passes on each element of a list, until a page is not full. */
  private void pages(
      String path, String list, int from, int limit, Consumer<JsonNode> each, Runnable then) {
    Consumer<JsonNode> onPage =
        page -> {
          page.path(list).forEach(each);
          if (page.path(list).size() < limit) {
            then.run();
          } else {
            pages(path, list, from + limit, limit, each, then);
          }
        };
    ask("%s?from=%d&limit=%d".formatted(path, from, limit), read(onPage));
  }
}
