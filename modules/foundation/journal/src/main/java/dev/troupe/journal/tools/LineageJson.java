package dev.troupe.journal.tools;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.journal.store.JournalRecord.Epoch;
import dev.troupe.journal.store.Lineage;
import dev.troupe.journal.store.Offsets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The JSON of an export's header line. */
final class LineageJson {

  /** Leaves room for the log to grow, and for the shift, within a {@code long}. */
  static final long MAX_POSITION = 1L << 60;

  private LineageJson() {}

  static void put(ObjectNode json, Lineage lineage) {
    json.put("end", lineage.end());
    ArrayNode epochs = json.putArray("epochs");
    lineage
        .epochs()
        .forEach(it -> epochs.addObject().put("start", it.start()).put("shift", it.shift()));
    ArrayNode consumers = json.putArray("consumers");
    lineage
        .consumers()
        .forEach(
            (name, position) -> consumers.addObject().put("name", name).put("position", position));
  }

  static Lineage read(JsonNode json) throws IOException {
    Json.checkFields(json, "end", "epochs", "consumers");
    long end = Json.number(json, "end", 1, MAX_POSITION);
    List<Epoch> epochs = new ArrayList<>();
    Epoch previous = new Epoch(0, 0, false);
    for (JsonNode epoch : Json.typed(json, "epochs", "an array", JsonNode::isArray)) {
      Json.checkFields(epoch, "start", "shift");
      long start = Json.number(epoch, "start", previous.start() + 1, end);
      previous =
          new Epoch(start, Json.number(epoch, "shift", previous.shift(), Offsets.MAX_SHIFT), false);
      epochs.add(previous);
    }
    SortedMap<String, Long> consumers = new TreeMap<>();
    for (JsonNode consumer : Json.typed(json, "consumers", "an array", JsonNode::isArray)) {
      Json.checkFields(consumer, "name", "position");
      consumers.put(Json.text(consumer, "name", null), Json.number(consumer, "position", -1, end));
    }
    return new Lineage(end, epochs, consumers);
  }
}
