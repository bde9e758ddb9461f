package dev.troupe.cli.journal;

import static dev.troupe.cli.support.TextFormat.table;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.support.TextFormat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the responses of the journal's routes for an operator. */
final class JournalText {

  private JournalText() {}

  static boolean isHealthy(JsonNode status) {
    return status.path("tolerated_failures").asInt(-1) >= 0
        && status.path("problems").isEmpty()
        && !status.has("resizing");
  }

  static String status(JsonNode status) {
    var text = new StringBuilder(summary(status));
    for (JsonNode problem : status.path("problems")) {
      text.append("  - ").append(TextFormat.wrapped(problem.asText(), "    ").stripLeading());
    }
    text.append(notices(status));
    if (status.has("resizing")) {
      text.append("Resizing: ").append(status.path("resizing").asText()).append('\n');
    }
    if (!status.path("groups").isEmpty()) {
      text.append('\n').append(replicas(status));
    }
    text.append('\n').append(members(status)).append('\n');
    JsonNode backup = status.path("last_backup");
    if (backup.isObject()) {
      text.append(
          "Last scheduled backup: %s, %s on %s (%s)\n"
              .formatted(
                  text(backup, "started_at"),
                  text(backup, "file"),
                  text(backup, "node"),
                  size(backup.path("bytes"))));
    }
    if (status.hasNonNull("newest_point")) {
      text.append("Newest point of the backup: ").append(text(status, "newest_point")).append('\n');
    }
    if (status.hasNonNull("restored_to")) {
      text.append("Restored to: ").append(text(status, "restored_to")).append('\n');
    }
    return text + "Journal id: " + text(status, "journal_id") + "\n";
  }

  private static String summary(JsonNode status) {
    int tolerated = status.path("tolerated_failures").asInt(-1);
    if (tolerated < 0) {
      return "The journal is unavailable: some or all writes fail.\n";
    }
    return "The journal is %s. It tolerates %s more node failure%s.\n"
        .formatted(
            !status.path("problems").isEmpty()
                ? "degraded"
                : status.has("resizing") ? "being resized" : "healthy",
            tolerated == 0 ? "no" : tolerated,
            tolerated == 1 ? "" : "s");
  }

  private static String replicas(JsonNode status) {
    var rows = new ArrayList<List<String>>();
    rows.add(List.of("GROUP", "TERM", "COMMIT", "NODE", "ROLE", "STATE", "LAG", "SIZE"));
    for (JsonNode group : status.path("groups")) {
      var first = List.of(text(group, "name"), text(group, "term"), text(group, "commit"));
      for (JsonNode replica : replicasOf(group).toList()) {
        var row = new ArrayList<>(first);
        row.add(text(replica, "node"));
        row.add(role(group, replica));
        row.add(text(replica, "state").replace('_', ' '));
        row.add(replica.path("lag").asLong() < 0 ? "?" : text(replica, "lag"));
        row.add(text(replica, "state").equals("unreachable") ? "?" : size(replica.path("bytes")));
        rows.add(row);
        first = List.of("", "", "");
      }
    }
    return table(rows);
  }

  private static Stream<JsonNode> replicasOf(JsonNode group) {
    return Stream.concat(group.path("voters").valueStream(), group.path("learners").valueStream());
  }

  private static String role(JsonNode group, JsonNode replica) {
    if (replica.path("node").equals(group.path("leader"))) {
      return "leader";
    }
    return group.path("voters").valueStream().anyMatch(replica::equals) ? "voter" : "learner";
  }

  static String members(JsonNode status) {
    var rows = new ArrayList<List<String>>();
    rows.add(List.of("NODE", "STATE", "REPLICAS", "LEADS", "USED", "FREE"));
    JsonNode groups = status.path("groups");
    for (JsonNode node : status.path("nodes")) {
      JsonNode name = node.path("name");
      long replicas =
          groups
              .valueStream()
              .flatMap(JournalText::replicasOf)
              .filter(it -> it.path("node").equals(name))
              .count();
      long leads = groups.valueStream().filter(it -> it.path("leader").equals(name)).count();
      boolean measured = node.path("used_bytes").asLong() + node.path("free_bytes").asLong() > 0;
      rows.add(
          List.of(
              name.asText(),
              node.path("reachable").asBoolean() ? "up" : "unreachable",
              Long.toString(replicas),
              Long.toString(leads),
              measured ? size(node.path("used_bytes")) : "?",
              measured ? size(node.path("free_bytes")) : "?"));
    }
    return table(rows);
  }

  static String operations(JsonNode operations) {
    var text = new StringBuilder();
    for (JsonNode operation : operations) {
      text.append(
          "%s  %s  %s\n"
              .formatted(
                  text(operation, "id"), text(operation, "state"), operation.path("request")));
      if (operation.has("error")) {
        text.append(TextFormat.wrapped(text(operation, "error"), "    "));
      }
    }
    return text.isEmpty() ? "This node has run no operation since it started.\n" : text.toString();
  }

  private static String notices(JsonNode reply) {
    var text = new StringBuilder();
    for (JsonNode notice : reply.path("notices")) {
      text.append(TextFormat.wrapped("Notice: " + notice.asText(), "    ").stripLeading());
    }
    return text.toString();
  }

  static String backup(String verb, JsonNode backup) {
    var periods = new StringBuilder();
    String previous = "";
    for (JsonNode it : backup.path("periods")) {
      if (!previous.isEmpty()) {
        periods.append(
            Instant.parse(previous).isBefore(Instant.parse(text(it, "from")))
                ? "Gap: no time between %s and %s can be restored.\n"
                    .formatted(previous, text(it, "from"))
                : "A clock was wrong: what follows is newer, although its time is earlier.\n");
      }
      previous = text(it, "until");
      periods.append(
          it.get("from").equals(it.get("until"))
              ? "It has the state of %s.\n".formatted(text(it, "from"))
              : "It covers %s to %s.\n".formatted(text(it, "from"), text(it, "until")));
    }
    return "%s %s (%s; events: %s, persistence ids: %s).\n%s%s"
        .formatted(
            verb,
            text(backup, "file"),
            size(backup.path("bytes")),
            text(backup, "events"),
            text(backup, "ids"),
            periods,
            notices(backup));
  }

  static String recovery(JsonNode recovery) {
    if (recovery.path("groups").isEmpty()) {
      return "No group has lost its quorum, so nothing was done. To remove a lost node, use 'journal replace'.\n";
    }
    boolean applied = recovery.path("applied").asBoolean();
    var text = new StringBuilder();
    for (JsonNode group : recovery.path("groups")) {
      String voters =
          group
              .path("voters")
              .valueStream()
              .map(JsonNode::asText)
              .collect(Collectors.joining(", "));
      text.append(
          "%s %s from entry %s of the log of %s, with the voters %s.\n"
              .formatted(
                  text(group, "name"),
                  applied ? "continues" : "would continue",
                  text(group, "last_index"),
                  text(group, "source"),
                  voters));
      text.append(TextFormat.wrapped(text(group, "may_be_lost"), "    "));
    }
    return text
        + (applied
            ? "Never start a node on one of the lost disks. Start those nodes with empty folders, or use 'journal resize'.\n"
            : "Nothing was done. To force the new cluster, repeat the command with --yes.\n");
  }

  private static String text(JsonNode object, String field) {
    return TextFormat.clean(object.path(field).asText());
  }

  private static String size(JsonNode number) {
    long bytes = number.asLong();
    if (bytes < 1024) {
      return bytes + " B";
    }
    int power = (63 - Long.numberOfLeadingZeros(bytes)) / 10;
    return String.format(
        Locale.ROOT, "%.1f %ciB", (double) bytes / (1L << 10 * power), "KMGTPE".charAt(power - 1));
  }
}
