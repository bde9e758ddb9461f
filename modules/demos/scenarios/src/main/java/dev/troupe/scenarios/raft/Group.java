package dev.troupe.scenarios.raft;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.run.Clients;
import dev.troupe.node.registers.Registers;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.Rounds;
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

  private final ClientContext context;
  private final Rounds views;
  private final Rounds looks;
  private final Rounds reads;

  Group(ClientContext context) {
    this.context = context;
    var looked = new ArrayList<Target>();
    var read = new ArrayList<Target>();
    var nodes = context.world().nodes();
    for (int number = 1; number <= keys(context); number++) {
      String key = Values.key(number);
      for (String node : nodes) {
        looked.add(target(node, key, "local", object().put("node", node)));
        read.add(target(node, key, "linearizable", object()));
      }
    }
    this.views =
        new Rounds(context, Rounds.of(nodes, RegisterRequests.group()), "view", Group::view)
            .until(Group::oneLeads);
    this.looks = new Rounds(context, looked, "look", Group::value).until(Group::allAgree);
    this.reads = new Rounds(context, read, "read", Values::answer);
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
    return object().put("leader", status.path("leader").asText());
  }

  private static boolean oneLeads(SortedMap<Integer, JsonNode> statuses) {
    var leaders =
        statuses.values().stream().map(status -> status.path("leader").asText()).distinct();
    return leaders.map(String::isEmpty).toList().equals(List.of(false));
  }

  private static ObjectNode value(JsonNode read) {
    return object().put("value", RegisterRequests.value(read).orElse(null));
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

    looks.finish();
  }

  @Override
  public boolean settled() {
    return looks.settled();
  }

  /** Makes the next responses the last ones. */
  @Override
  public void giveUp() {
    reads.giveUp();
    looks.giveUp();
  }
}
