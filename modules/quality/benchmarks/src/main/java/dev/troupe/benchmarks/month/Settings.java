package dev.troupe.benchmarks.month;

import java.nio.file.Path;
import java.util.List;

/** The application's settings, which the operator edits. */
final class Settings {

  /** Flushes and backups are frequent, so that a light load has many of them. */
  private static final String TEXT =
      """
      include required(classpath("troupe.conf"))
      include required(classpath("%s"))
      include required(classpath("troupe-few-threads.conf"))
      troupe.node-name = ${NODE_NAME}
      troupe.voters = %s
      troupe.cluster-journal {
        replication-factor = %d
        groups = %d
        journal-id = %d
        restore-from = "%s"
        snapshot-every = 64KiB
        backup { folder = "%s", interval = 30s, keep = 3 }
      }
      troupe.management.admin-token-file = admin.tokens
      pekko.remote.artery.bind.hostname = ${NODE_IP}
      pekko.management.http { hostname = ${NODE_NAME}, bind-hostname = ${NODE_IP} }
      pekko.cluster.jmx.enabled = off
      """;

  final Path backups;
  private final String profile;

  List<String> nodes = List.of();
  int replicationFactor = 3;
  int groups = 1;
  long journalId;
  String restoreFrom = "";

  Settings(String profile, Path backups) {
    this.profile = profile;
    this.backups = backups;
  }

  String text() {
    return TEXT.formatted(
        profile, nodes, replicationFactor, groups, journalId, restoreFrom, backups);
  }
}
