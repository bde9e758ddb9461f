package dev.troupe.scenarios.store.checkers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.HistoryException;
import dev.troupe.checkers.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The parsed history of the store workloads.
 *
 * @param keys the writes, by key
 * @param gets the successful reads
 * @param looks each node's last response for each key at the end
 * @param unanswered the final reads whose last attempt got no response
 */
record StoreHistory(
    Map<String, Replacements> keys,
    List<ReadResult> gets,
    List<ReadResult> looks,
    List<Call> unanswered) {

  static StoreHistory of(History history) {
    var keys = new LinkedHashMap<String, Replacements>();
    for (Call call : history.calls("put")) {
      Written write = Written.of(call);
      Written first = keys.computeIfAbsent(write.key(), any -> new Replacements()).add(write);
      if (first != null) {
        throw new HistoryException(
            "operation %d: writes %s, as operation %d did; write each value once, so that a read names its write"
                .formatted(call.invocation().index(), write, first.call().invocation().index()));
      }
    }
    var gets = Values.succeeded(history, "get").stream().map(ReadResult::get).toList();
    var last = new TreeMap<String, Call>();
    history.calls("look").forEach(call -> last.put(place(call), call));
    var looks = last.values().stream().filter(Values::ok).map(ReadResult::look).toList();
    var unanswered = last.values().stream().filter(call -> !Values.ok(call)).toList();
    return new StoreHistory(keys, gets, looks, unanswered);
  }

  private static String place(Call look) {
    var fields = Fields.argument(look);
    return fields.text("key") + " at " + fields.text("node");
  }

  List<Written> acknowledged() {
    return keys.values().stream().flatMap(key -> key.acknowledged().stream()).toList();
  }

  /** Returns all reads, with the final ones last. */
  List<ReadResult> reads() {
    return Stream.concat(gets.stream(), looks.stream()).toList();
  }

  /** Returns the final reads of a write's key that began after it had completed. */
  List<ReadResult> finalReadsAfter(Written write) {
    return looks.stream()
        .filter(look -> look.key().equals(write.key()) && write.call().endedBefore(look.call()))
        .toList();
  }

  Replacements key(String name) {
    return keys.getOrDefault(name, new Replacements());
  }

  static List<String> texts(Operation op, String what) {
    var texts = new ArrayList<String>();
    for (JsonNode element : Values.list(op, op.value().path(what), "'" + what + "'")) {
      if (!element.isTextual()) {
        throw Values.bad(op, element, "'" + what + "'", "a list of strings");
      }
      texts.add(element.textValue());
    }
    return texts;
  }
}
