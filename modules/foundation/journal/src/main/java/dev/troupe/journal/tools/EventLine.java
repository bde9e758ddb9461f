package dev.troupe.journal.tools;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.journal.store.Lineage;
import dev.troupe.journal.store.StoredEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apiguardian.api.API;

/** One line of an export; the package Javadoc specifies the format. */
@API(status = API.Status.INTERNAL)
public sealed interface EventLine {

  /** The most characters that a line may have: events of some 190 MB fit. */
  int MAX_CHARS = 256 << 20;

  /** Returns the persistence id; empty for the header. */
  String persistenceId();

  /**
   * An event.
   *
   * @param atomicWithNext whether the next line's event was written together with it: both are
   *     there or none
   * @param position its position in the exported journal
   */
  record Event(
      String persistenceId,
      long sequenceNr,
      StoredEvent event,
      boolean atomicWithNext,
      OptionalLong position)
      implements EventLine {

    /** Creates an event without a position. */
    public Event(String persistenceId, long sequenceNr, StoredEvent event, boolean atomicWithNext) {
      this(persistenceId, sequenceNr, event, atomicWithNext, OptionalLong.empty());
    }

    Event at(long position) {
      return new Event(persistenceId, sequenceNr, event, atomicWithNext, OptionalLong.of(position));
    }
  }

  /**
   * The first line of an export, which keeps offsets and consumers valid in the imported journal.
   */
  record Header(Lineage lineage) implements EventLine {
    @Override
    public String persistenceId() {
      return "";
    }
  }

  /** The id's events up to this sequence number are deleted; its numbering continues after them. */
  record Deleted(String persistenceId, long deletedTo) implements EventLine {}

  /** Returns the line, without a line break. */
  default String toJson() {
    ObjectNode json = Json.MAPPER.createObjectNode();
    switch (this) {
      case Header header -> LineageJson.put(json.putObject("journal"), header.lineage());
      case Deleted deleted ->
          json.put("persistenceId", persistenceId()).put("deletedTo", deleted.deletedTo());
      case Event line -> {
        json.put("persistenceId", persistenceId());
        StoredEvent event = line.event();
        json.put("sequenceNr", line.sequenceNr()).put("timestamp", event.timestamp());
        json.put("writer", event.writer()).put("manifest", event.manifest());
        Json.put(json, event.payload());
        event.metadata().ifPresent(metadata -> Json.put(json.putObject("metadata"), metadata));
        if (!event.tags().isEmpty()) {
          event.tags().forEach(json.putArray("tags")::add);
        }
        if (line.atomicWithNext()) {
          json.put("atomicWithNext", true);
        }
        line.position().ifPresent(position -> json.put("position", position));
      }
    }
    return json.toString();
  }

  /**
   * Reads a line.
   *
   * @throws IOException saying what is wrong with it, and what to do
   */
  static EventLine parse(String line) throws IOException {
    JsonNode json;
    try {
      json = Json.MAPPER.readTree(line);
    } catch (JsonProcessingException bad) {
      throw new IOException("it is not JSON: " + bad.getOriginalMessage(), bad);
    }
    if (!json.isObject()) {
      throw new IOException(
          "it is not a JSON object, such as {\"persistenceId\":\"order-1\", ...}");
    }
    if (json.has("journal")) {
      Json.checkFields(json, "journal");
      return new Header(
          LineageJson.read(Json.typed(json, "journal", "an object", JsonNode::isObject)));
    }
    String id = Json.text(json, "persistenceId", null);
    if (id.isEmpty()) {
      throw new IOException("'persistenceId' is empty");
    }
    if (json.has("deletedTo")) {
      Json.checkFields(json, "persistenceId", "deletedTo");
      return new Deleted(id, Json.number(json, "deletedTo", 1, Long.MAX_VALUE - 1));
    }
    Json.checkFields(json, Json.EVENT);
    List<String> tags = new ArrayList<>();
    for (JsonNode tag : Json.typed(json, "tags", "an array of texts", JsonNode::isArray)) {
      tags.add(Json.whole("tags", tag));
    }
    JsonNode metadata = Json.typed(json, "metadata", "an object", JsonNode::isObject);
    if (!metadata.isMissingNode()) {
      Json.checkFields(metadata, Json.CONTENT);
    }
    var event =
        new StoredEvent(
            Json.text(json, "manifest", ""),
            Json.text(json, "writer", ""),
            json.has("timestamp") ? Json.number(json, "timestamp", 0, Long.MAX_VALUE) : 0,
            Json.content(json),
            metadata.isMissingNode() ? Optional.empty() : Optional.of(Json.content(metadata)),
            tags);
    long sequenceNr = Json.number(json, "sequenceNr", 1, Long.MAX_VALUE - 1);
    boolean atomic =
        Json.typed(json, "atomicWithNext", "true or false", JsonNode::isBoolean).asBoolean();
    var parsed = new Event(id, sequenceNr, event, atomic);
    return json.has("position")
        ? parsed.at(Json.number(json, "position", 1, LineageJson.MAX_POSITION))
        : parsed;
  }
}
