package dev.troupe.management.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The table of renamed parts of requests. Endpoints declare and read only the current names; the
 * router translates the former ones.
 */
public final class RenamedRoutes {

  /** The part of a request that was renamed. */
  public enum Part {
    /** The last segment of the path. */
    PATH,
    /** A query parameter. */
    PARAMETER,
    /** A field of the body. */
    FIELD
  }

  /**
   * @param route the method and the current path, as {@code GET /} lists them
   */
  public record Rename(String route, Part part, String former, String current) {

    BadRequest conflict(Object formerValue, Object currentValue) {
      return new BadRequest(
          "%s is %s, but its former name %s is %s: send only %s"
              .formatted(current, currentValue, former, formerValue, current));
    }
  }

  /** All renamed parts. */
  public static final List<Rename> TABLE =
      List.of(
          new Rename("DELETE /outboxes/NAME/dead-letters/KEY", Part.PARAMETER, "why", "reason"),
          new Rename("GET /changes", Part.PARAMETER, "beginning", "prefix"),
          new Rename("GET /keys", Part.PARAMETER, "beginning", "prefix"),
          new Rename("POST /attempts/TOKEN/failure", Part.FIELD, "why", "reason"),
          new Rename(
              "POST /groups/NAME/force-new-cluster", Part.PATH, "founding", "force-new-cluster"),
          new Rename("POST /jobs/QUEUE/JOB/redrive", Part.PATH, "revival", "redrive"),
          new Rename("POST /jobs/QUEUE/attempts", Part.PARAMETER, "time", "timeout"),
          new Rename("POST /leases", Part.FIELD, "millis", "ttl"),
          new Rename(
              "POST /outboxes/NAME/dead-letters/KEY/redrive", Part.PATH, "revival", "redrive"),
          new Rename("PUT /attempts/TOKEN", Part.PARAMETER, "time", "timeout"),
          new Rename("PUT /groups/NAME/members/NODE", Part.PARAMETER, "unheard", "allow_unknown"),
          new Rename(
              "PUT /groups/NAME/rules", Part.FIELD, "answers_per_session", "responses_per_session"),
          new Rename("PUT /locks/NAME", Part.PARAMETER, "places", "permits"));

  private final List<Rename> renames;

  /** Selects the renames of one route. */
  RenamedRoutes(String route) {
    renames = TABLE.stream().filter(it -> it.route().equals(route)).toList();
  }

  List<String> path(List<String> segments) {
    for (Rename rename : renames) {
      if (rename.part() == Part.PATH && segments.getLast().equals(rename.former())) {
        var renamed = new ArrayList<>(segments);
        renamed.set(segments.size() - 1, rename.current());
        return renamed;
      }
    }
    return segments;
  }

  /**
   * @throws BadRequest if a parameter has different values under its two names
   */
  Map<String, String> query(Map<String, String> sent) {
    var query = new LinkedHashMap<>(sent);
    for (Rename rename : renames) {
      if (rename.part() == Part.PARAMETER && query.containsKey(rename.former())) {
        String value = query.remove(rename.former());
        String other = query.putIfAbsent(rename.current(), value);
        if (other != null && !other.equals(value)) {
          throw rename.conflict(value, other);
        }
      }
    }
    return query;
  }

  /**
   * @throws BadRequest if a field has different values under its two names
   */
  byte[] body(byte[] sent) {
    byte[] body = sent;
    for (Rename rename : renames) {
      if (rename.part() == Part.FIELD) {
        body = Json.renamed(body, rename);
      }
    }
    return body;
  }
}
