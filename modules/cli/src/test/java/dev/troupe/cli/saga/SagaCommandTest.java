package dev.troupe.cli.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.remote.FakeNode;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an operator types, what a node is asked by it, and what is shown. */
@Timeout(60)
@Tag("slow")
class SagaCommandTest {

  private static final String PAGE =
      """
      {"counts":{"running":0,"parked":1,"completed":41},"more":true,"sagas":[
       {"id":"shop/7","definition":"order","version":1,"state":"parked",
        "note":"ship: no answer after 10 attempts","started":"2026-11-21T03:00:00.5Z",
        "since":"2026-11-21T03:01:00.123456Z","past_deadline":true}]}""";

  private static final String SAGA =
      """
      {"id":"shop/7","definition":"order","version":1,"state":"parked","note":"ship: no answer",
       "started":"2026-11-21T03:00:00.5Z","since":"2026-11-21T03:01:00.123456Z",
       "deadline":"2026-11-21T03:05:00Z","past_deadline":false,"facts":{"item":"anvil\\t"},
       "steps":[{"step":"reserve","at":"stock","state":"done","attempts":1,
                 "since":"2026-11-21T03:00:01Z","note":""},
                {"step":"ship","at":"shipping","state":"unknown","attempts":10,
                 "since":"2026-11-21T03:01:00Z","note":"no answer"}]}""";

  private FakeNode node;

  @BeforeEach
  void start() throws IOException {
    node = new FakeNode(new SagaCommand(), PAGE);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void listPrintsOneLinePerSagaAndTheCounts() {
    assertThat(node.run("list", "--state", "parked", "--limit", "5", "--after", "shop/3")).isZero();
    assertThat(node.asked()).containsExactly("GET /sagas?limit=5&state=parked&after=shop/3");
    assertThat(node.out().lines())
        .containsExactly(
            "  SAGA    STATE   SINCE                 NOTE",
            "  shop/7  parked  2026-11-21T03:01:00Z  past its deadline; ship: no answer after 10 attempts",
            "in all: 1 parked, 41 completed",
            "there are more: --after shop/7");
  }

  @Test
  void versionsPrintsTheUnfinishedSagasOfEach() {
    node.answers(
        200,
        """
        {"versions":[{"definition":"order","version":1,"unfinished":0,"note":""},
         {"definition":"order","version":2,"unfinished":35,"note":"no node can run this version"}]}""");

    assertThat(node.run("versions")).isZero();
    assertThat(node.asked()).containsExactly("GET /sagas/versions");
    assertThat(node.out().lines().toList().getLast())
        .matches(" *order +2 +35 +no node can run this version");
  }

  @Test
  void showPrintsEveryStep() {
    node.answers(200, SAGA);
    assertThat(node.run("show", "shop/7")).isZero();
    assertThat(node.asked()).containsExactly("GET /sagas/shop/7");
    assertThat(node.out().lines())
        .containsExactly(
            "saga:       shop/7",
            "definition: order, version 1",
            "state:      parked since 2026-11-21T03:01:00Z",
            "note:       ship: no answer",
            "started:    2026-11-21T03:00:00Z",
            "deadline:   2026-11-21T03:05:00Z",
            "item:       anvil",
            "  reserve  done     2026-11-21T03:00:01Z  attempts: 1",
            "  ship     unknown  2026-11-21T03:01:00Z  attempts: 10; no answer");
  }

  @Test
  void resumeAndAbandonSendOperatorAndReason() {
    node.answers(202, "{\"saga\":\"shop/7\",\"state\":\"resumed\"}");
    assertThat(node.run("resume", "shop/7", "--by", "ada")).isZero();
    assertThat(node.run("abandon", "shop/7", "--by", "ada", "--reason", "sent it")).isZero();
    assertThat(node.asked().get(0)).isEqualTo("POST /sagas/shop/7/resume {\"by\":\"ada\"}");
    assertThat(node.asked().get(1))
        .startsWith("POST /sagas/shop/7/abandon")
        .contains("\"by\":\"ada\"", "\"reason\":\"sent it\"");
    assertThat(node.out()).isEqualTo("shop/7 is resumed%nshop/7 is abandoned%n".formatted());
  }

  @Test
  void resumePassesOnAConfirmation() {
    node.answers(202, "{}");
    node.run("resume", "shop/7", "--by", "ada", "--confirm");
    node.run("resume", "--all", "--by", "ada", "--confirm");
    assertThat(node.asked().get(0)).startsWith("POST /sagas/shop/7/resume?confirm=true ");
    assertThat(node.asked().get(1)).startsWith("POST /sagas/resume?by=ada&confirm=true");
  }

  @Test
  void settleSendsTheResultAndRejectsAnUnknownOutcome() {
    node.answers(202, "{\"saga\":\"order:a/1\"}");
    assertThat(node.run("settle", "order:a", "pay", "gone", "--reason=r")).isEqualTo(2);
    assertThat(node.run("settle", "order:a", "pay", "done", "--result=7", "--reason=r")).isZero();
    assertThat(node.asked()).singleElement().asString().contains("/1/settle", "\"result\":\"7\"");
  }

  @Test
  void signalSendsItsIdAsTheIdempotencyKey() {
    node.answers(200, "{\"delivery\":\"accepted\"}");
    assertThat(node.run("signal", "order:a", "paid", "50", "--id", "evt \"1\"")).isZero();
    assertThat(node.run("signal", "order:a", "paid", "50", "--id", "")).isEqualTo(2);
    assertThat(node.idempotencyKeys()).containsExactly("\"evt \\\"1\\\"\"");
  }

  @Test
  void signalWithAnUnknownOutcomeNamesTheIdForItsRetry() {
    node.answers(504, "{\"error\":\"no reply\"}");
    assertThat(node.run("signal", "order:a", "paid", "50")).isEqualTo(1);
    node.answers(200, "no JSON");
    assertThat(node.run("signal", "order:a", "paid", "50")).isEqualTo(2);

    assertThat(node.idempotencyKeys())
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allMatch(it -> node.err().contains("--id " + it.replace("\"", "")));
  }

  @Test
  void rejectedRequestExitsWithOne() {
    node.answers(409, "{\"error\":\"shop/7 is completed: only what is parked can be resumed\"}");
    assertThat(node.run("resume", "shop/7")).isEqualTo(1);
    assertThat(node.err())
        .isEqualTo(
            "troupe: 409: shop/7 is completed: only what is parked can be resumed%n".formatted());
    assertThat(node.out()).isEmpty();
  }

  @Test
  void badInputExitsWithTwoAndSendsNoRequest() {
    assertThat(node.run("show", "shop")).isEqualTo(2);
    assertThat(node.run("show", "shop/7/../8")).isEqualTo(2);
    assertThat(node.run("list", "--after", "?")).isEqualTo(2);
    assertThat(node.run("list", "--state", "x&y")).isEqualTo(2);
    assertThat(node.run("abandon", "shop/7")).isEqualTo(2);
    assertThat(node.runPlain("list", "--node", "nowhere")).isEqualTo(2);
    assertThat(node.err()).contains("--node: 'nowhere' has no host");
    assertThat(node.asked()).isEmpty();
  }

  @Test
  void unreachableNodeExitsWithTwoAndIsNamed() {
    node.close();
    assertThat(node.run("list")).isEqualTo(2);
    assertThat(node.err()).contains("http://127.0.0.1:").contains("is it running?");
  }
}
