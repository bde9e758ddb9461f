package dev.troupe.scenarios.store;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Clients that read a key and then overwrite the version that they read. At the end, {@link
 * ReplicaReader} reads each key from each replica.
 */
final class StoringClients extends FixedRateClients {

  private final StoredValues values;
  private final int choices;

  /** The nodes to choose from for each request; empty if each client keeps its node. */
  private final List<String> nodes;

  /**
   * @param observers the observers that read the final state
   * @param roam whether a client uses a different node for each request
   */
  StoringClients(ClientContext context, StoredValues values, Clients observers, boolean roam) {
    super(context, observers);
    this.values = values;
    this.choices = context.workload().count(Storing.KEYS, 2);
    this.nodes = roam ? context.world().nodes() : List.of();
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    int choice = 1 + random.nextInt(choices);
    int node = nodes.isEmpty() ? 0 : random.nextInt(nodes.size());
    return caller -> {
      caller.moveTo(nodes.isEmpty() ? caller.node() : nodes.get(node));
      read(caller, values.key(caller.number(), choice));
    };
  }

  private void read(Caller caller, String key) {
    caller.ask(
        "get",
        object().put("key", key).put("level", values.level()),
        StoreRequests.get(key, values.level()),
        StoreRequests::read,
        read -> {
          caller.ok(values.view(read));
          write(caller, key, read);
        });
  }

  private void write(Caller caller, String key, JsonNode read) {
    String write = caller.label();
    List<String> siblings = StoreRequests.texts(read.path("values"));
    var put = object().put("key", key).put("value", write).put("level", values.level());
    var over = put.putArray("over");
    siblings.forEach(sibling -> over.add(values.write(sibling)));
    if (values == StoredValues.CARTS) {
      put.put("item", write);
    }
    caller.ask(
        "put",
        put,
        StoreRequests.put(
            key, values.level(), values.value(write, siblings), read.path("context").asText()),
        written -> caller.ok());
  }
}
