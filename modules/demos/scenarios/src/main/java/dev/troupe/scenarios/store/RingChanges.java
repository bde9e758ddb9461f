package dev.troupe.scenarios.store;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.Rounds;
import dev.troupe.scenarios.stage.Rounds.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;

/**
 * Adds nodes to the ring one at a time, and optionally removes the first node. At the end, when
 * rebalancing is complete, it reads each key through each node.
 */
final class RingChanges implements Clients {

  private static final Duration PAUSE = Duration.ofMillis(500);

  private final ClientContext context;
  private final Duration pace;
  private final List<String> coming;
  private final Optional<String> going;
  private final String asked;
  private final Clients last;
  private boolean isShared;
  private boolean finishing;
  private boolean givenUp;
  private boolean looking;

  /**
   * @param coming how many of the last nodes join
   * @param goes whether the first node leaves afterwards
   * @param pace the time between two changes
   */
  RingChanges(ClientContext context, StoredValues values, int coming, boolean goes, Duration pace) {
    var nodes = context.world().nodes();
    this.context = context;
    this.pace = pace;
    this.coming = nodes.subList(nodes.size() - coming, nodes.size());
    this.going = goes ? Optional.of(nodes.getFirst()) : Optional.empty();
    this.asked = nodes.get(1);
    this.last = everyKey(context, values);
  }

  private static Clients everyKey(ClientContext context, StoredValues values) {
    var targets = new ArrayList<Target>();
    for (String key : ReplicaReader.keys(context, values)) {
      for (String node : context.world().nodes()) {
        var about = object().put("node", node).put("key", key);
        targets.add(new Target(node, StoreRequests.get(key, "quorum"), about, StoreRequests::read));
      }
    }
    return new Rounds(context, targets, "look", values::view);
  }

  /** Returns whether the ring has been committed, so that keys can be read. */
  @Override
  public boolean ready() {
    return last.ready();
  }

  @Override
  public void begin() {
    last.begin();
    Duration at = pace;
    for (String node : coming) {
      context.world().after(at, () -> tell(Question.post("join", "/ring/" + node)));
      at = at.plus(pace);
    }
    if (going.isPresent()) {
      var leave = Question.delete("leave", "/ring/" + going.get());
      context.world().after(at, () -> tell(leave));
    }
    context.world().after(at.plus(PAUSE), this::look);
  }

  /** Retries until a node accepts the request. */
  private void tell(Question what) {
    context.ask(
        asked,
        what,
        reply -> {
          if (reply.found().isEmpty()) {
            context.world().after(PAUSE, () -> tell(what));
          }
        });
  }

  private void look() {
    context.ask(
        asked,
        Question.get("ring", "/ring"),
        reply -> {
          isShared = reply.found().filter(this::isShared).isPresent();
          if (!looking) {
            context.world().after(PAUSE, this::look);
          }
        });
  }

  /** Returns whether the nodes' shares differ by at most one, and a leaving node has none. */
  private boolean isShared(JsonNode ring) {
    var shares = new IntSummaryStatistics();
    for (JsonNode node : ring.path("nodes")) {
      int partitions = node.path("partitions").asInt();
      if (node.path("part").asText().equals("in")) {
        shares.accept(partitions);
      } else if (partitions > 0) {
        return false;
      }
    }
    return ring.path("moving").asInt() == 0
        && shares.getCount() == context.world().nodes().size() - (going.isPresent() ? 1 : 0)
        && shares.getMax() - shares.getMin() <= 1;
  }

  @Override
  public void finish() {
    finishing = true;
  }

  @Override
  public boolean settled() {
    if (finishing && !looking && (isShared || givenUp)) {
      looking = true;
      last.finish();
    }
    return looking && last.settled();
  }

  @Override
  public void giveUp() {
    givenUp = true;
    last.giveUp();
  }
}
