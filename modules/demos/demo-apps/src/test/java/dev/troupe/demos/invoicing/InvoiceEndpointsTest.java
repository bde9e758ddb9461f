package dev.troupe.demos.invoicing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.fencing.FencingToken;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.coordination.fencing.Ledger.Entry;
import dev.troupe.coordination.fencing.Ledger.Invoice;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.TestNode;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks the exact responses of the ledger's endpoints. */
class InvoiceEndpointsTest {

  private static final RequestKey ID = new RequestKey("shop", 1);
  private static final Invoice INVOICE = new Invoice(ID, "Ada", 1200);
  private static final Entry ENTRY =
      new Entry(5, INVOICE, new FencingToken(3), new NodeId("node-2"));
  private static final String SUBMISSION =
      "{\"client\":\"shop\",\"sequence\":1,\"customer\":\"Ada\",\"cents\":1200}";

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestNode node = new TestNode("n1", new TestNode.Directory(), 1);
  private final Endpoints endpoints =
      Endpoints.none()
          .with(
              InvoiceEndpoints.ENDPOINTS,
              new InvoiceEndpoints(kit.system(), node, Duration.ofMillis(100), Optional.empty()));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  /** Makes the ledger reply with this outcome. */
  @SuppressWarnings("unchecked") // the test controls the reply type
  private void ledger(Outcome<Ledger.Answer> outcome) {
    Behavior<StateClient.Message> client =
        Behaviors.receiveMessage(
            message -> {
              ((StateClient.Asked<Ledger.Answer>) message).replyTo().tell(outcome);
              return Behaviors.same();
            });
    node.discovery().announce(StateGroup.key(Ledger.GROUP), kit.spawn(client));
  }

  private void ledger(Ledger.Answer answer) {
    ledger(new Answered<>(answer));
  }

  private String ask(String method, String target, String body) {
    var answer =
        endpoints
            .ask(method, target, body.getBytes(StandardCharsets.UTF_8))
            .toCompletableFuture()
            .join();
    return answer.status() + " " + Json.tree(answer);
  }

  private String submit() {
    return ask("POST", "/invoices", SUBMISSION);
  }

  private String get(String target) {
    return ask("GET", target, "");
  }

  @Test
  void submissionOutcomesMapToResponses() {
    assertThat(submit())
        .isEqualTo(
            "503 {\"error\":\"this node's ledger client is not found: nothing was done, try again\"}");
    ledger(new Ledger.Submitted(ID));
    assertThat(submit())
        .isEqualTo("202 {\"invoice\":\"shop/1\",\"state\":\"due\",\"see\":\"/invoices/shop/1\"}");
    ledger(new Ledger.Conflict(ID, new Invoice(ID, "Bob", 7)));
    assertThat(submit())
        .isEqualTo(
            "409 {\"error\":\"shop/1 was submitted before for Bob, 7 cents: use a new sequence number for a different invoice\"}");
    ledger(new Ledger.Overloaded(ID, 9));
    assertThat(submit())
        .isEqualTo("429 {\"error\":\"9 invoices are due: nothing was done, try again later\"}");
    ledger(new NotDone<>("nobody leads the group now"));
    assertThat(submit())
        .isEqualTo("503 {\"error\":\"nobody leads the group now: nothing was done, try again\"}");
    ledger(new Unknown<>("the leadership ended"));
    assertThat(submit())
        .isEqualTo(
            "504 {\"outcome\":\"unknown\",\"error\":\"the leadership ended: it may or may not have acted; repeat the request as it is\"}");
  }

  @Test
  void invoiceStatesMapToResponses() {
    ledger(new Ledger.Found(Optional.of(INVOICE), List.of()));
    assertThat(get("/invoices/shop/1"))
        .isEqualTo("200 {\"invoice\":\"shop/1\",\"state\":\"due\",\"entries\":[]}");
    ledger(new Ledger.Found(Optional.empty(), List.of(ENTRY)));
    assertThat(get("/invoices/shop/1"))
        .isEqualTo(
            "200 {\"invoice\":\"shop/1\",\"state\":\"booked\",\"entries\":["
                + "{\"number\":5,\"invoice\":\"shop/1\",\"customer\":\"Ada\",\"cents\":1200,\"generation\":3,\"writer\":\"node-2\"}]}");
    ledger(new Ledger.Found(Optional.empty(), List.of()));
    assertThat(get("/invoices/shop/1"))
        .isEqualTo("404 {\"error\":\"no invoice was submitted as shop/1\"}");
    ledger(new NotDone<>("nobody leads the group now"));
    assertThat(get("/invoices/shop/1"))
        .isEqualTo("503 {\"error\":\"nobody leads the group now: nothing was done, try again\"}");
    assertThat(get("/invoices/%20/1"))
        .isEqualTo(
            "400 {\"error\":\"client: name the one that submitted, /invoices/CLIENT/SEQUENCE\"}");
    assertThat(get("/invoices/shop/0"))
        .isEqualTo("400 {\"error\":\"sequence: starts at 1, not 0\"}");
  }

  @Test
  void ledgerIsReturnedInPages() {
    ledger(new Ledger.Page(new FencingToken(3), 7, 1, List.of(INVOICE), List.of(ENTRY)));
    assertThat(get("/ledger?from=5&limit=1"))
        .isEqualTo(
            "200 {\"highest_token\":3,\"total\":7,\"due_total\":1,\"due\":[{\"invoice\":\"shop/1\"}],\"booked\":["
                + "{\"number\":5,\"invoice\":\"shop/1\",\"customer\":\"Ada\",\"cents\":1200,\"generation\":3,\"writer\":\"node-2\"}]}");
  }
}
