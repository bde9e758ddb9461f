package dev.troupe.benchmarks.shop;

import static dev.troupe.harness.support.Tooling.JSON;

import dev.troupe.benchmarks.load.Api;
import dev.troupe.benchmarks.load.ClosedLoop;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/** A client that places an order, waits until it has finished, and places the next. Thread-safe. */
final class Buyer implements ClosedLoop.Client {

  private final Api api;
  private final String name;
  private final AtomicLong orders = new AtomicLong();

  Buyer(Api api, String name) {
    this.api = api;
    this.name = name;
  }

  @Override
  public boolean ask() throws IOException, InterruptedException {
    long sequence = orders.incrementAndGet();
    var order =
        JSON.createObjectNode()
            .put("client", name)
            .put("sequence", sequence)
            .put("item", "anvil")
            .put("count", 1)
            .put("card", name)
            .put("address", "1 Main Street");
    if (api.post("/orders", order).status() != 202) {
      return false;
    }
    var ended = api.get("/orders/%s/%d?await=end".formatted(name, sequence));
    return ended.body().path("state").asText().equals("completed");
  }
}
