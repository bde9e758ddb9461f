package dev.troupe.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.journal.ForceNewClusterCommand;
import dev.troupe.cli.remote.FakeNode;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** Two of five members survive: one has the longer log, and the other the newer one. */
@Timeout(60)
class GroupCommandTest {

  private FakeNode longer;
  private FakeNode newer;

  @BeforeEach
  void start() throws IOException {
    longer = new FakeNode(new GroupCommand(), status("node-1", 900, 3));
    newer = new FakeNode(new GroupCommand(), status("node-2", 20, 4));
  }

  private static String status(String node, long last, long term) {
    return "{\"node\":\"%s\",\"last\":%d,\"last_term\":%d}".formatted(node, last, term);
  }

  @AfterEach
  void stop() {
    longer.close();
    newer.close();
  }

  private int run(String... more) {
    var words =
        new String[] {
          "force-new-cluster",
          "jobs",
          "--gone",
          "node-3,node-4,node-5",
          "--survivors",
          longer.url() + "," + newer.url()
        };
    var all = Arrays.copyOf(words, words.length + more.length);
    System.arraycopy(more, 0, all, words.length, more.length);
    return newer.runPlain(all);
  }

  @Test
  void withoutYesItReportsTheLossAndChangesNothing() {
    assertThat(run()).isZero();
    assertThat(newer.out())
        .contains(
            "newest log is node-2's: 20 entries, the last of term 4",
            "only node-3 and node-4 and node-5 had them",
            "Nothing was done");
    assertThat(newer.asked()).containsExactly("GET /groups/jobs");
  }

  @Tag("slow")
  @Test
  void nodeWithTheNewestLogIsAsked() {
    assertThat(run("--yes")).isZero();
    assertThat(newer.asked().getLast())
        .isEqualTo("POST /groups/jobs/founding {\"gone\":[\"node-3\",\"node-4\",\"node-5\"]}");
    assertThat(longer.asked()).containsExactly("GET /groups/jobs");
  }

  @Test
  void topLevelCommandRecoversTheSameWay() {
    String line =
        "--group jobs --gone node-3 --yes --survivors " + longer.url() + "," + newer.url();
    assertThat(new CommandLine(new ForceNewClusterCommand()).execute(line.split(" "))).isZero();
    assertThat(newer.asked().getLast())
        .isEqualTo("POST /groups/jobs/founding {\"gone\":[\"node-3\"]}");
    assertThat(longer.asked()).containsExactly("GET /groups/jobs");
  }

  @Test
  void survivingNodesAreRequired() {
    assertThat(newer.runPlain("force-new-cluster", "jobs", "--gone", "node-3")).isEqualTo(2);
    assertThat(newer.err()).contains("--survivors");
    assertThat(
            newer.runPlain(
                "force-new-cluster", "jobs", "--gone", "node-3", "--survivors", "node-1"))
        .isEqualTo(2);
    assertThat(newer.err()).contains("--survivors: 'node-1' has no host");
  }
}
