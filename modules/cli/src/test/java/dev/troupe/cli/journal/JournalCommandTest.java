package dev.troupe.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.cli.remote.FakeNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator reads, for responses that a real journal gives only after failures. */
class JournalCommandTest {

  private static final String DEGRADED =
      """
      {"journal_id":42,"tolerated_failures":0,
       "groups":[{"name":"cluster-journal-0","leader":"app-1","term":3,"commit":1200,
         "voters":[{"node":"app-0","state":"up","lag":2,"bytes":1536},
                   {"node":"app-1","state":"up","lag":0,"bytes":1536},
                   {"node":"app-2","state":"unreachable","lag":-1,"bytes":0}],
         "learners":[{"node":"app-3","state":"catching_up","lag":1200,"bytes":12}]}],
       "nodes":[{"name":"app-1","reachable":true,"used_bytes":5242880,"free_bytes":10737418240},
                {"name":"app-2","reachable":false,"used_bytes":0,"free_bytes":0}],
       "resizing":"app-3 replaces app-2",
       "last_backup":{"node":"app-0","file":"/b/1.gz","started_at":"2026-01-02T03:04:05Z","bytes":2048},
       "problems":["app-2 is unreachable"]}
      """;

  @Test
  void statusOfADegradedJournalExitsWith1() throws Exception {
    try (var node = new FakeNode(new JournalCommand(), DEGRADED)) {
      assertThat(node.runPlain("status", "--node", node.url() + "/base/")).isEqualTo(1);
      assertThat(node.asked()).containsExactly("GET /base/troupe/journal");
      assertThat(node.out())
          .isEqualTo(
              """
              The journal is degraded. It tolerates no more node failures.
                - app-2 is unreachable
              Resizing: app-3 replaces app-2

              GROUP              TERM  COMMIT  NODE   ROLE     STATE        LAG   SIZE
              cluster-journal-0  3     1200    app-0  voter    up           2     1.5 KiB
                                               app-1  leader   up           0     1.5 KiB
                                               app-2  voter    unreachable  ?     ?
                                               app-3  learner  catching up  1200  12 B

              NODE   STATE        REPLICAS  LEADS  USED     FREE
              app-1  up           1         1      5.0 MiB  10.0 GiB
              app-2  unreachable  1         0      ?        ?

              Last scheduled backup: 2026-01-02T03:04:05Z, /b/1.gz on app-0 (2.0 KiB)
              Journal id: 42
              """);
    }
  }

  @Test
  void backupNamesWhatItOmits() throws Exception {
    String reply = "{\"file\":\"/b/1.gz\",\"notices\":[\"a backup omits the store\"]}";

    assertThat(JournalText.backup("Wrote", new ObjectMapper().readTree(reply)))
        .endsWith("\nNotice: a backup omits the store\n");
  }

  @Tag("slow")
  @Test
  void verifyNeedsNoNodeAndFailsForAMissingIncrement(@TempDir Path copy) throws Exception {
    Path stored = Path.of("../runtime/starter/src/test/backups/version-5");
    try (var files = Files.walk(stored)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, copy.resolve(stored.relativize(file)));
      }
    }
    try (var node = new FakeNode(new JournalCommand(), "{}")) {
      assertThat(node.runPlain("verify", copy.toString())).isZero();
      assertThat(node.out()).contains("Verified " + copy, "It covers 2025-01-01T00:00:17");
      Files.delete(copy.resolve("journal-8329691182210560048-increments/000002.gz"));
      assertThat(node.runPlain("verify", copy.toString())).isEqualTo(1);
      assertThat(node.err()).contains("lacks the increment that ends at");
      assertThat(node.runPlain("verify", copy.resolve("typo").toString())).isEqualTo(2);
      assertThat(node.asked()).isEmpty();
    }
  }

  @Test
  void forceNewClusterIsADryRunWithoutYes() throws Exception {
    String done =
        """
        {"state":"done","result":{"applied":false,"groups":[{"name":"g","source":"a",
         "last_index":7,"voters":["a"],"may_be_lost":"Writes after entry 7 may be lost."}]}}
        """;
    try (var node = new FakeNode(new JournalCommand(), done)) {
      assertThat(node.run("force-new-cluster", "--gone", "b,c")).isZero();
      assertThat(node.asked().get(1)).endsWith("\"dry_run\":true,\"lost_nodes\":[\"b\",\"c\"]}");
      assertThat(node.out())
          .contains("g would continue from entry 7 of the log of a", "may be lost", "--yes");
      node.run("force-new-cluster", "--gone", "b,c", "--yes");
      assertThat(node.asked().get(4)).contains("\"dry_run\":false");
    }
  }

  @Test
  void lostResponseToTheStartIsResolvedByPolling() throws Exception {
    try (var node = new FakeNode(new JournalCommand(), "{\"state\":\"done\"}")) {
      node.answersTo("PUT", 503, "a proxy's error page");
      assertThat(node.run("compact")).isZero();
      assertThat(node.asked()).filteredOn(it -> it.startsWith("PUT")).hasSize(1);
    }
  }

  @Test
  void unknownOutcomeIsNotReportedAsARejection() throws Exception {
    try (var node =
        new FakeNode(new JournalCommand(), "{\"state\":\"unknown\",\"error\":\"timed out\"}")) {
      assertThat(node.run("replace", "a", "b")).isEqualTo(1);
      assertThat(node.err()).contains("is unknown: timed out").doesNotContain("nothing was done");
    }
  }
}
