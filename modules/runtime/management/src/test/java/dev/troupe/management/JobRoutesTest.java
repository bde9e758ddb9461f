package dev.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The heap takes 400 jobs at most, so most of this queue is in the journal's rows. */
@Tag("slow")
@Timeout(120)
class JobRoutesTest {
  private static final int JOBS = 500;
  private static final String SETTINGS =
      """
      troupe { node-name = n1, voters = [n1], coordination.max-bytes = 200000 }
      troupe.cluster-journal { nodes = [n1], node = n1, replication-factor = 1 }
      troupe.management.application-data = on
      pekko.management.http.route-providers-read-only = off
      pekko.persistence.journal.plugin = troupe.cluster-journal
      pekko.actor.typed.library-extensions = ["dev.troupe.coordination.extension.CoordinationService$Id"]
      """;

  @TempDir private Path folder;
  private ManagedNode node;

  @BeforeEach
  void start() throws Exception {
    node = new ManagedNode(folder, ManagedNode.freePort(), SETTINGS);
    node.await("/ready", "200 ");
    node.await("/troupe/jobs", "200 ");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private JsonNode send(String method, String path, String body) throws Exception {
    String response = node.send(method, "/troupe" + path, body.replace('\'', '"'));
    assertThat(response).as("%s %s", method, path).startsWith("20");
    return new ObjectMapper().readTree(response.substring("200 ".length()));
  }

  private List<Long> list(boolean onlyDead) throws Exception {
    var ids = new ArrayList<Long>();
    JsonNode page;
    do {
      long after = ids.isEmpty() ? 0 : ids.getLast();
      page = send("GET", "/jobs/mails?dead=%s&after=%d".formatted(onlyDead, after), "");
      page.get("jobs").forEach(it -> ids.add(it.get("job").asLong()));
    } while (page.get("more").asBoolean());
    return ids;
  }

  @Test
  void jobsInRowsAreListedTakenDiscardedAndRedriven() throws Exception {
    var ids = new ArrayList<Long>();
    for (int i = 0; i < JOBS; i++) {
      ids.add(send("POST", "/jobs/mails?attempts=1", "{'payload':'hi'}").get("job").asLong());
    }
    assertThat(list(false)).isEqualTo(ids);
    assertThat(send("GET", "/jobs", "").at("/queues/0/jobs").asInt()).isEqualTo(JOBS);

    send("DELETE", "/jobs/mails/" + ids.remove(JOBS / 2), "");
    long lease = send("POST", "/leases", "{'owner':'test','ttl':600000}").get("lease").asLong();
    for (long id : ids) {
      JsonNode taken = send("POST", "/jobs/mails/attempts?lease=" + lease, "");
      assertThat(taken.get("job").asLong()).isEqualTo(id);
      String failure = "/attempts/%s/failure?job=%d".formatted(taken.get("token"), id);
      send("POST", failure, "{'reason':'no such address'}");
    }
    assertThat(list(true)).isEqualTo(ids);

    long redriven = ids.remove(JOBS / 4);
    send("POST", "/jobs/mails/%d/redrive".formatted(redriven), "");
    assertThat(list(true)).isEqualTo(ids);
    assertThat(send("POST", "/jobs/mails/attempts?lease=" + lease, "").get("job").asLong())
        .isEqualTo(redriven);
  }
}
