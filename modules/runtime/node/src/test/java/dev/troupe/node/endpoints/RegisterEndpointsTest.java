package dev.troupe.node.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Overloaded;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionExpired;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionOpened;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.TestNode;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Json;
import dev.troupe.node.registers.Registers;
import dev.troupe.node.registers.RegistersSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the exact response for each reply of the group. */
class RegisterEndpointsTest {

  private static final RegistersSettings LIMITS =
      new RegistersSettings(10, 8, 8, Duration.ofMillis(100));

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestNode node = new TestNode("n1", new TestNode.Directory(), 1);
  private final Endpoints endpoints =
      Endpoints.none()
          .with(RegisterEndpoints.ENDPOINTS, new RegisterEndpoints(kit.system(), node, LIMITS));
  private final List<Request> requests = new ArrayList<>();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  /** Makes the group reply with this function. */
  private void group(Function<Request, Reply> reply) {
    var forwarder =
        kit.spawn(
            Behaviors.receiveMessage(
                (Request request) -> {
                  requests.add(request);
                  request.replyTo().tell(reply.apply(request));
                  return Behaviors.same();
                }));
    node.discovery().announce(Forwarder.key(Registers.GROUP), forwarder);
  }

  private String ask(String method, String target, String body) {
    var answer =
        endpoints
            .ask(method, target, body.getBytes(StandardCharsets.UTF_8))
            .toCompletableFuture()
            .join();
    return answer.status() + " " + Json.tree(answer);
  }

  private String put() {
    return ask("PUT", "/registers/k", "{\"value\":\"v\"}");
  }

  private String get(String more) {
    return ask("GET", "/registers/k" + more, "");
  }

  private static Bytes bytes(String hex) {
    return new Bytes(HexFormat.of().parseHex(hex));
  }

  private static final String DONE = "0104";
  private static final String NO_VALUE = "010800";

  @Test
  void successIs200AndAFailedComparisonIs409() {
    group(request -> new Applied(0, 7, bytes(DONE)));
    assertThat(put()).isEqualTo("200 {\"key\":\"k\",\"index\":7}");
    assertThat(ask("DELETE", "/registers/k", "")).isEqualTo("200 {\"key\":\"k\",\"index\":7}");
    assertThat(((Propose) requests.getLast()).command()).isEqualTo(bytes("0103016b"));
    group(request -> new Applied(0, 8, bytes("0105010177")));
    assertThat(compareAndSet("null"))
        .isEqualTo(
            "409 {\"key\":\"k\",\"value\":\"w\",\"index\":8,\"error\":\"the value is not the expected one: nothing was changed\"}");
    assertThat(((Propose) requests.getLast()).command()).isEqualTo(bytes("0102016b000176"));
    group(request -> new Applied(0, 8, bytes("010500")));
    assertThat(compareAndSet("\"w\""))
        .isEqualTo(
            "409 {\"key\":\"k\",\"index\":8,\"error\":\"the value is not the expected one: nothing was changed\"}");
    assertThat(((Propose) requests.getLast()).command()).isEqualTo(bytes("0102016b0101770176"));
    group(request -> new Applied(0, 8, bytes("0106036e6f21")));
    assertThat(put()).isEqualTo("400 {\"error\":\"no!\"}");
  }

  private String compareAndSet(String expect) {
    return ask(
        "POST",
        "/registers/k/compare-and-set",
        "{\"expect\":%s,\"value\":\"v\"}".formatted(expect));
  }

  @Test
  void readReportsTheValueOrItsAbsence() {
    group(request -> new Value(0, 3, bytes("0108010176")));
    assertThat(get("")).isEqualTo("200 {\"key\":\"k\",\"value\":\"v\",\"index\":3}");
    assertThat(((Read) requests.getLast()).query()).isEqualTo(bytes("0107016b"));
    group(request -> new Value(0, 3, bytes(NO_VALUE)));
    assertThat(get(""))
        .isEqualTo("404 {\"key\":\"k\",\"index\":3,\"error\":\"there is no value\"}");
  }

  @Test
  void unknownOutcomeIsNeverReportedAsRejected() {
    group(request -> new Unknown(0, "the leadership ended"));
    assertThat(put())
        .isEqualTo(
            "504 {\"outcome\":\"unknown\",\"error\":\"the leadership ended: it may have been done, or may yet be; with a session, repeat it as it is\"}");
    group(request -> new SessionExpired(0, 5));
    assertThat(put())
        .isEqualTo(
            "410 {\"error\":\"session 5 or its cached response has expired: this request was not applied, but an earlier attempt may have been; open a new session\"}");
  }

  @Test
  void unappliedRequestIsReportedAsNotDone() {
    group(request -> new NotLeader(0, Optional.empty()));
    assertThat(put())
        .isEqualTo("503 {\"error\":\"no leader is known: nothing was done, try again\"}");
    group(request -> new Overloaded(0, 12, 3));
    assertThat(put())
        .isEqualTo(
            "429 {\"error\":\"12 requests wait for a majority here: nothing was done, try again later\"}");
    group(request -> new Refused(0, "what is here is too old"));
    assertThat(get("")).isEqualTo("503 {\"error\":\"what is here is too old\"}");
    group(request -> new Refused(0, "too large", true));
    assertThat(put()).as("no comparison's 409").isEqualTo("400 {\"error\":\"too large\"}");
    assertThat(get("")).isEqualTo("409 {\"error\":\"too large\"}");
  }

  @Test
  void sequenceThatAnotherCommandHasIs409() {
    group(request -> new Refused(1, "another command has sequence 1", true, true));
    assertThat(put()).isEqualTo("409 {\"error\":\"another command has sequence 1\"}");
  }

  @Tag("slow")
  @Test
  void missingGroupDidNothingAndSilentGroupIsUnknown() {
    assertThat(put())
        .isEqualTo(
            "503 {\"error\":\"the group of registers on n1 is not found: nothing was done, try again\"}");
    var silent = kit.createTestProbe(Request.class);
    node.discovery().announce(Forwarder.key(Registers.GROUP), silent.getRef());
    assertThat(put())
        .isEqualTo(
            "504 {\"outcome\":\"unknown\",\"error\":\"the group of registers on n1 did not answer within 1 s: the request may have been applied, or may still be. A retry may be applied again, unless both attempts have the same Idempotency-Key, id or sequence number, or acquire a lock with reentrant=false\"}");
  }

  @Test
  void readUsesTheRequestedConsistency() {
    group(request -> new Value(0, 3, bytes(NO_VALUE)));
    for (String read : new String[] {"lease", "local", "bounded:500ms", "bounded:2s"}) {
      get("?read=" + read);
    }
    get("");
    assertThat(requests.stream().map(request -> ((Read) request).policy()))
        .containsExactly(
            ReadPolicy.LEASE,
            ReadPolicy.LOCAL,
            ReadPolicy.bounded(Duration.ofMillis(500)),
            ReadPolicy.bounded(Duration.ofSeconds(2)),
            ReadPolicy.LINEARIZABLE);
  }

  @Test
  void retryCarriesItsSessionAndSequence() {
    group(request -> new SessionOpened(0, 17));
    assertThat(ask("POST", "/registers-sessions", "")).isEqualTo("200 {\"session\":17}");
    group(request -> new Applied(request.id(), 7, bytes(DONE)));
    ask("PUT", "/registers/k?session=17&sequence=3", "{\"value\":\"v\"}");
    ask("DELETE", "/registers/k", "");
    var placed = (Propose) requests.get(1);
    assertThat(placed.session()).isEqualTo(17);
    assertThat(placed.id()).isEqualTo(3);
    assertThat(((Propose) requests.get(2)).session()).isEqualTo(Propose.NO_SESSION);
  }

  @Test
  void invalidRequestsAreRejectedByName() {
    bad(
        get("?read=soon"),
        "read: linearizable, lease, local or one like bounded:500ms, not 'soon'");
    bad(get("?read=bounded:5"), "not 'bounded:5'");
    bad(ask("GET", "/registers/123456789", ""), "key: at most 8 bytes in UTF-8, not 9");
    bad(ask("DELETE", "/registers/123456789", ""), "key: at most 8 bytes in UTF-8, not 9");
    bad(putValue("", "null"), "value: a string is required; use DELETE to delete the key");
    bad(putValue("", "\"123456789\""), "value: at most 8 bytes in UTF-8, not 9");
    String both = ": a whole number from 1, not '%s'; send both session and sequence, or neither";
    bad(putValue("?session=1", "\"v\""), "sequence" + both.formatted(""));
    bad(putValue("?session=x&sequence=1", "\"v\""), "session" + both.formatted("x"));
    bad(putValue("?sequence=1", "\"v\""), "session" + both.formatted(""));
    bad(putValue("?session=1&sequence=0", "\"v\""), "sequence" + both.formatted("0"));
  }

  private String putValue(String place, String value) {
    return ask("PUT", "/registers/k" + place, "{\"value\":%s}".formatted(value));
  }

  private static void bad(String answer, String error) {
    assertThat(answer).startsWith("400 ").contains(error);
  }

  @Test
  void writeWithAnIdempotencyKeyButNoSessionIsRejected() {
    var answer =
        endpoints
            .call("DELETE", "/registers/a")
            .with(new byte[0], Optional.of("k1"))
            .toCompletableFuture()
            .join();
    assertThat(answer.status()).isEqualTo(400);
    assertThat(Json.tree(answer).toString()).contains("POST /registers-sessions");
  }
}
