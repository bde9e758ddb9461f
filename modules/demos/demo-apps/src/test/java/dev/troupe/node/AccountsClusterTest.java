package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The endpoints for transfers and accounts, on a node with real sockets and disk. */
@Tag("cluster")
class AccountsClusterTest {

  private static final String SETTINGS =
      """
      troupe.replicated-log.voters = [node-1]
      troupe.accounts { owners { ada = node-1, bob = node-1, eve = node-9 }, opening-balance = 500 }
      troupe.two-phase { timeout = 1s, in-doubt-after = 1s }
      """;

  @TempDir Path folder;

  private LocalCluster cluster;

  private void transfer(String id, String from, String to, int cents, int status, String told)
      throws Exception {
    String body = "{'id':'%s','from':'%s','to':'%s','cents':%d}".formatted(id, from, to, cents);
    tells(cluster.post("node-1", "/transfers", body.replace('\'', '"')), status, told);
  }

  private static void tells(HttpResponse<String> answer, int status, String told) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.body()).contains(told);
  }

  @Test
  void moneyMovesOnceOrNotAtAll() throws Exception {
    try (var nodes = new LocalCluster(folder, SETTINGS)) {
      cluster = nodes;
      cluster.start("node-1", 1, "accounts");
      cluster.await("node-1", "/ready", 200, "");
      transfer("rent", "ada", "bob", 300, 200, "done");
      transfer("rent", "ada", "bob", 300, 200, "done");
      transfer("yacht", "ada", "bob", 201, 409, "{ada=-1, bob=1001} would be overdrawn");
      transfer("gift", "bob", "eve", 100, 409, "no answer from [node-9]");
      transfer("", "ada", "bob", 1, 400, "1 to 256 characters");
      transfer("self", "ada", "ada", 1, 400, "must differ from the account in from");
      transfer("lost", "ada", "zoe", 1, 400, "one of [ada, bob, eve]");
      String ticket = cluster.get("node-1", "/transactions/ticket").body().replaceAll("\\D", "");
      String tip = "{\"id\":\"tip\",\"from\":\"ada\",\"to\":\"bob\",\"cents\":1}";
      tells(cluster.post("node-1", "/transfers?ticket=" + ticket, tip), 200, "done");
      tells(cluster.post("node-1", "/transfers?ticket=-1", tip), 400, "ticket");
      tells(cluster.get("node-1", "/transfers/rent"), 200, "done");
      tells(cluster.get("node-1", "/transfers/yacht"), 200, "would be overdrawn");
      tells(cluster.get("node-1", "/transfers/never"), 404, "is not decided");
      tells(cluster.get("node-1", "/transactions/in-doubt"), 200, "{\"transactions\":{}}");
      tells(cluster.get("node-1", "/accounts"), 409, "no answer from [node-9]");
    }
  }
}
