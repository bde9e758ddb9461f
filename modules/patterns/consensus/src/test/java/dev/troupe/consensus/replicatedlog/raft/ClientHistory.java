package dev.troupe.consensus.replicatedlog.raft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Letter;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The clients' history of one run, and the invariant violations of its members. */
final class ClientHistory {

  static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  final HistoryRecorder history;
  final Figure3 figure3 = new Figure3();
  final List<String> broken = new ArrayList<>();

  /** The last words of commands that were answered as applied, and of those that were not. */
  final TreeSet<String> applied = new TreeSet<>();

  final TreeSet<String> asked = new TreeSet<>();
  int reads;
  private int processes;
  private int values;

  ClientHistory(HistoryRecorder history) {
    this.history = history;
  }

  /** A client whose last request has an unknown outcome continues as a new process. */
  int newProcess() {
    return ++processes;
  }

  String newValue() {
    return "v" + ++values;
  }

  Observer observer() {
    return new Observer() {
      @Override
      public void received(Letter letter) {
        // Steps are enough.
      }

      @Override
      public void stepped(ReplicatedLogState protocol, List<Effect> effects) {
        try {
          figure3.check(protocol);
        } catch (AssertionError violated) {
          broken.add(violated.getMessage());
        }
      }
    };
  }

  /** Lets the checker split one history by key. */
  static JsonNode keyed(String key, JsonNode value) {
    return JSON.arrayNode().add(key).add(value);
  }
}
