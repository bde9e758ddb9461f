package dev.troupe.scenarios.store;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.replication.store.Ring;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.RequestSchedule;
import dev.troupe.scenarios.stage.Rounds;
import dev.troupe.scenarios.stage.Rounds.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Visitors of a site. Each writes its own pages and reads all pages, through a different node each
 * time, and sends its session with each request.
 */
final class VisitingClients extends FixedRateClients {

  /** Orders values by their writer's sequence number. */
  private static final Comparator<String> BY_NUMBER =
      Comparator.comparingLong(value -> Long.parseLong(value.substring(value.indexOf('/') + 1)));

  private final List<String> nodes;
  private final int visitors;
  private final int pages;
  private final SortedMap<Integer, String> sessions = new TreeMap<>();

  VisitingClients(ClientContext context, Ring ring) {
    super(
        context,
        new SequentialObservers(
            context,
            ReplicaReader.looks(context, StoredValues.NOTES, ring),
            everybodyReads(context)));
    this.nodes = context.world().nodes();
    this.visitors = RequestSchedule.clients(context.workload());
    this.pages = pages(context);
  }

  private static int pages(ClientContext context) {
    return context.workload().count(Storing.KEYS, 2);
  }

  /** At the end, reads each page through each node, without a session. */
  private static Rounds everybodyReads(ClientContext context) {
    var targets = new ArrayList<Target>();
    for (String node : context.world().nodes()) {
      for (int visitor = 1; visitor <= RequestSchedule.clients(context.workload()); visitor++) {
        for (int page = 1; page <= pages(context); page++) {
          String key = StoredValues.NOTES.key(visitor, page);
          targets.add(new Target(node, read(key, ""), about(node, key), StoreRequests::read));
        }
      }
    }
    return new Rounds(context, targets, "read", VisitingClients::view);
  }

  private static Question read(String key, String session) {
    return Question.get("get", path(key, session));
  }

  private static String path(String key, String session) {
    return "/store/%s?level=one&session=%s".formatted(key, session);
  }

  private static ObjectNode about(String session, String key) {
    return object().put("session", session).put("key", key);
  }

  /** A page has a single writer, so the version with the higher number is newer. */
  private static ObjectNode view(JsonNode read) {
    var view = object().put("key", read.path("key").asText());
    StoreRequests.texts(read.path("values")).stream()
        .max(BY_NUMBER)
        .ifPresent(value -> view.put("value", value));
    return view;
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    String node = nodes.get(random.nextInt(nodes.size()));
    int page = 1 + random.nextInt(pages);
    int whose = 1 + random.nextInt(visitors);
    int does = random.nextInt(3);
    return visitor -> {
      visitor.moveTo(node);
      switch (does) {
        case 0 -> write(visitor, StoredValues.NOTES.key(visitor.number(), page));
        case 1 -> read(visitor, StoredValues.NOTES.key(visitor.number(), page));
        default -> read(visitor, StoredValues.NOTES.key(whose, page));
      }
    };
  }

  private String session(Caller visitor) {
    return sessions.getOrDefault(visitor.number(), "");
  }

  private void read(Caller visitor, String key) {
    visitor.ask(
        "read",
        about(visitor.name(), key),
        read(key, session(visitor)),
        StoreRequests::read,
        read -> {
          sessions.put(visitor.number(), read.path("session").asText());
          visitor.ok(view(read));
        });
  }

  private void write(Caller visitor, String key) {
    String value = visitor.label();
    visitor.ask(
        "write",
        about(visitor.name(), key).put("value", value),
        Question.put(
            "put", path(key, session(visitor)), object().put("value", value).put("context", "")),
        written -> {
          sessions.put(visitor.number(), written.path("session").asText());
          visitor.ok();
        });
  }
}
