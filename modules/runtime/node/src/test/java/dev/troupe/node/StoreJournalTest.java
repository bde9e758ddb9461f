package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the role store, whose default journal is the cluster journal. */
@Tag("cluster")
class StoreJournalTest {

  /** The data folder and the backup of such a node of 0.6.0, which has the key "cart". */
  private static final Path RELEASED =
      Path.of("src/test/released/0.6.0/store-in-cluster-journal.zip");

  private static final String ONLY_VOTER =
      """
      troupe.store { nodes = [node-1], replication-factor = 1, partitions = 4 }
      troupe.cluster-journal { nodes = [node-1], replication-factor = 1, groups = 1 }
      pekko.persistence.journal.plugin = troupe.cluster-journal
      pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
      """;

  private static final String WITHOUT_QUORUM =
      ONLY_VOTER + "troupe.cluster-journal { nodes = [node-1, b, c], replication-factor = 3 }\n";

  @TempDir private Path folder;

  @Test
  void newNodeKeepsItsReplicaWhileTheClusterJournalHasNoQuorum() throws Exception {
    try (var cluster = start(WITHOUT_QUORUM)) {
      cluster.await("node-1", "/store/cart?level=one", 404, "");
      var write =
          cluster.put("node-1", "/store/cart?level=one", "{\"value\":\"ale\",\"context\":\"\"}");
      assertThat(write.statusCode()).as(write.body()).isEqualTo(200);
    }
    assertCartHas("ale", WITHOUT_QUORUM);
  }

  @Test
  void replicaThatAReleaseHasStoredInTheClusterJournalOpens() throws Exception {
    extract("node-1");

    assertCartHas("milk", ONLY_VOTER);
    assertThat(folder.resolve("node-1/store-journal")).hasContent("default");
    assertCartHas("milk", ONLY_VOTER);
  }

  @Test
  void replicaInTheBackupOfAReleaseOpensOnANewDisk() throws Exception {
    extract("backup");

    assertCartHas(
        "milk",
        ONLY_VOTER
            + "troupe.cluster-journal.restore-from = \"%s\"".formatted(folder.resolve("backup")));
  }

  /** Such a node may have no volume, and its only replicas in the journal. */
  @Test
  void newNodeThatIsNoVoterWaitsForTheClusterJournal() throws Exception {
    Path client = Files.createDirectory(folder.resolve("client"));
    String absentVoter = ONLY_VOTER + "troupe.cluster-journal.nodes = [b]";
    try (var waiting = new LocalCluster(client, absentVoter)) {
      waiting.start("node-1", 1, "store");
      try (var voter = start(WITHOUT_QUORUM)) { // It starts later, and gives up first.
        voter.await("node-1", "/store/cart?level=one", 404, "");
      }

      assertThat(client.resolve("node-1/store-journal")).doesNotExist();
      assertThat(waiting.get("node-1", "/store/cart?level=one").statusCode()).isEqualTo(503);
      assertThat(waiting.ended()).isEmpty();
    }
  }

  @Test
  void settingLeavesTheClusterJournalPermanently() throws Exception {
    extract("node-1");
    assertCartHas("milk", ONLY_VOTER);

    for (String setting : new String[] {"embedded", "auto"}) {
      try (var cluster = start(ONLY_VOTER + "troupe.node.store-journal = " + setting)) {
        cluster.await("node-1", "/store/cart?level=one", 404, ""); // No other node has a copy.
      }
    }
  }

  private void assertCartHas(String item, String settings) throws Exception {
    try (var cluster = start(settings)) {
      cluster.await("node-1", "/store/cart?level=one", 200, item);
      assertThat(cluster.ended()).isEmpty();
    }
  }

  private LocalCluster start(String settings) {
    var cluster = new LocalCluster(folder, settings);
    cluster.start("node-1", 1, "store");
    return cluster;
  }

  private void extract(String name) throws IOException {
    try (var zip = FileSystems.newFileSystem(RELEASED);
        var files = Files.walk(zip.getPath(name))) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(file.toString()));
      }
    }
  }
}
