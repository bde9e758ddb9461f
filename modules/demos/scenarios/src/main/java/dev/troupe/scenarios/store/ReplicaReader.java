package dev.troupe.scenarios.store;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.harness.run.Clients;
import dev.troupe.replication.store.Ring;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.RequestSchedule;
import dev.troupe.scenarios.stage.Rounds;
import dev.troupe.scenarios.stage.Rounds.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads each key from each of its replicas, until they agree or nothing changes any more. */
final class ReplicaReader {

  /** Long, because one round reads every replica of every key. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * After this long without a change, nothing is in flight. Replicas may disagree permanently about
   * a write whose outcome is unknown.
   */
  private static final Duration STEADY = Duration.ofSeconds(15);

  private final ClientContext context;
  private final List<Target> targets = new ArrayList<>();
  private SortedMap<Integer, JsonNode> last = new TreeMap<>();
  private Duration lastChange = Duration.ZERO;

  private ReplicaReader(ClientContext context) {
    this.context = context;
  }

  static Clients looks(ClientContext context, StoredValues values, Ring ring) {
    var reader = new ReplicaReader(context);
    for (String key : keys(context, values)) {
      ring.homes(ring.partition(key)).forEach(replica -> reader.look(key, replica.name()));
    }
    return new Rounds(context, reader.targets, "look", values::view)
        .retrying(StoreRequests::isFromAnotherReplica)
        .until(reader::isFinal)
        .every(PAUSE);
  }

  static TreeSet<String> keys(ClientContext context, StoredValues values) {
    var keys = new TreeSet<String>();
    for (int client = 1; client <= RequestSchedule.clients(context.workload()); client++) {
      for (int choice = 1; choice <= context.workload().count(Storing.KEYS, 2); choice++) {
        keys.add(values.key(client, choice));
      }
    }
    return keys;
  }

  private void look(String key, String replica) {
    var about = object().put("node", replica).put("key", key);
    var get = StoreRequests.get(key, "one");
    targets.add(new Target(replica, get, about, reply -> StoreRequests.readAt(replica, reply)));
  }

  private boolean isFinal(SortedMap<Integer, JsonNode> answers) {
    if (!answers.equals(last)) {
      last = new TreeMap<>(answers);
      lastChange = context.world().now();
    }
    return agree(answers) || context.world().now().minus(lastChange).compareTo(STEADY) >= 0;
  }

  private boolean agree(SortedMap<Integer, JsonNode> answers) {
    var byKey = new TreeMap<String, TreeSet<String>>();
    for (var answer : answers.entrySet()) {
      String key = targets.get(answer.getKey()).about().path("key").asText();
      var shown = new TreeSet<>(StoreRequests.texts(answer.getValue().path("values")));
      if (!byKey.computeIfAbsent(key, any -> shown).equals(shown)) {
        return false;
      }
    }
    return true;
  }
}
