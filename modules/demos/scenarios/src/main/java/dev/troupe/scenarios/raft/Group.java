package dev.troupe.scenarios.raft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.run.Clients;
import dev.troupe.node.registers.Registers;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.Rounds;
import dev.troupe.scenarios.stage.Rounds.Look;
import dev.troupe.scenarios.stage.Rounds.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Observes the Raft group. It starts when all nodes see the same leader. At the end it reads each
 * key through each node, as part of the checked history, and then polls each node's local state
 * until all agree.
 */
final class Group implements Clients {

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final ClientContext context;
  private final Rounds views;
  private final Rounds looks;
  private final Rounds reads;
  private boolean looking;
  private boolean givenUp;

  Group(ClientContext context) {
    this.context = context;
    var looked = new ArrayList<Target>();
    var read = new ArrayList<Target>();
    var nodes = context.world().nodes();
    for (int number = 1; number <= keys(context); number++) {
      String key = Values.key(number);
      for (String node : nodes) {
        looked.add(target(node, key, "local", JSON.objectNode().put("node", node)));
        read.add(target(node, key, "linearizable", JSON.objectNode()));
      }
    }
    this.views =
        new Rounds(
            context,
            Rounds.of(nodes, RegisterRequests.group()),
            new Look("view", Group::view, Group::oneLeads, Rounds.PAUSE));
    this.looks =
        new Rounds(context, looked, new Look("look", Group::value, Group::allAgree, Rounds.PAUSE));
    this.reads =
        new Rounds(context, read, new Look("read", Values::answer, all -> true, Rounds.PAUSE));
    context.faults().listen(this::see);
  }

  static int keys(ClientContext context) {
    return context.workload().count(Registering.KEYS, 3);
  }

  private static Target target(String node, String key, String read, ObjectNode about) {
    return new Target(
        node, RegisterRequests.get(key, read), about.put("key", key), RegisterRequests::read);
  }

  private static ObjectNode view(JsonNode status) {
    return JSON.objectNode().put("leader", status.path("leader").asText());
  }

  private static boolean oneLeads(SortedMap<Integer, JsonNode> statuses) {
    var leaders =
        statuses.values().stream().map(status -> status.path("leader").asText()).distinct();
    return leaders.map(String::isEmpty).toList().equals(List.of(false));
  }

  private static ObjectNode value(JsonNode read) {
    return JSON.objectNode().put("value", RegisterRequests.value(read).orElse(null));
  }

  private static boolean allAgree(SortedMap<Integer, JsonNode> answers) {
    var byKey = new TreeMap<String, Optional<String>>();
    return answers.values().stream()
        .allMatch(
            read -> {
              var value = RegisterRequests.value(read);
              return byKey.computeIfAbsent(read.path("key").asText(), any -> value).equals(value);
            });
  }

  private void see(TraceEvent event) {
    if (event.what().equals("leader-elected") && event.text("group").equals(Registers.GROUP)) {
      context.faults().note(0, "leader", context.faults().about(event));
    }
  }

  @Override
  public boolean ready() {
    return views.ready();
  }

  @Override
  public void begin() {
    views.begin();
  }

  @Override
  public void finish() {
    reads.finish();
    look();
  }

  /** Runs after the final reads, when a majority has applied everything that they waited for. */
  private void look() {
    if (!reads.settled()) {
      context.world().after(Rounds.PAUSE, this::look);
      return;
    }
    looking = true;
    looks.finish();
    if (givenUp) {
      looks.giveUp();
    }
  }

  @Override
  public boolean settled() {
    return looks.settled();
  }

  /** Makes the next responses the last ones. */
  @Override
  public void giveUp() {
    givenUp = true;
    reads.giveUp();
    if (looking) {
      looks.giveUp();
    }
  }
}
