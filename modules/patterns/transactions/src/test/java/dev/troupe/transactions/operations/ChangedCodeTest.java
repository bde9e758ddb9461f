package dev.troupe.transactions.operations;

import static dev.troupe.transactions.operations.Application.CHOREOGRAPHY;
import static dev.troupe.transactions.operations.Application.ORCHESTRATOR;
import static dev.troupe.transactions.operations.Application.OWNER;
import static dev.troupe.transactions.operations.Application.WITH_MAIL;
import static dev.troupe.transactions.operations.Application.order;
import static dev.troupe.transactions.operations.Application.step;
import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.choreography.Choreography;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The application's code changes while sagas are stored, or its functions fail. */
@Tag("slow")
class ChangedCodeTest {

  @Test
  void choreographyEditedInPlaceKeepsOutcomesAndParksRunningSagas() {
    try (var app = new Application("troupe.saga.max-running = 3")) {
      app.start(OWNER, "done", 3);
      app.ignored.add("charge");
      app.start(OWNER, "running", 1);
      app.ignored.clear();
      app.choreographies = List.of(WITH_MAIL);
      app.restartAll();
      app.start(OWNER, "new", 1);

      assertThat(app.counts(OWNER)).isEqualTo(Map.of(COMPLETED, 4L, PARKED, 1L));
      assertThat(app.get(OWNER, "running").note()).contains("was changed after this saga started");
      assertThat(app.sagasOf("mail")).containsExactly("new/1");

      app.choreographies = List.of(WITH_MAIL.version(2), CHOREOGRAPHY);
      app.restartAll();
      assertThat(app.counts(OWNER)).isEqualTo(Map.of(COMPLETED, 5L));
      assertThat(app.sagasOf("mail")).containsExactly("new/1");
    }
  }

  @Test
  void participantThatIsUpdatedLastCatchesUpOnSagasOfTheNewVersion() {
    try (var app = new Application("")) {
      app.ignored.add("charge");
      app.start(OWNER, "old", 1);
      app.ignored.clear();
      app.choreographies = List.of(WITH_MAIL.version(2), CHOREOGRAPHY);
      app.restart(OWNER, "payments");
      app.start(OWNER, "new", 1);
      assertThat(app.sagasOf("reserve")).containsExactly("old/1");
      app.restart("stock");

      assertThat(app.counts(OWNER)).isEqualTo(Map.of(COMPLETED, 2L));
      assertThat(app.get(OWNER, "old").version()).isEqualTo(1);
      assertThat(app.get(OWNER, "new").version()).isEqualTo(2);
      assertThat(app.sagasOf("mail")).containsExactly("new/1");
    }
  }

  @Test
  void rolledBackNodeKeepsEventsForAParticipantThatItDoesNotKnow() {
    var withoutPayments =
        Choreography.named("order", "placed")
            .when("placed")
            .then("stock", "reserve", Known::facts, "reserved", "sold-out");
    var both = List.of(CHOREOGRAPHY.version(2), withoutPayments);
    try (var app = new Application("")) {
      app.choreographies = both;
      app.restartAll();
      app.sim.node("payments").kill();
      app.start(OWNER, "new", 1);
      app.choreographies = List.of(withoutPayments);
      app.restart("stock");

      app.choreographies = both;
      app.sim.node("payments").restart();
      app.restart("stock", OWNER);

      assertThat(app.sagasOf("charge")).containsExactly("new/1");
      assertThat(app.counts(OWNER)).isEqualTo(Map.of(COMPLETED, 1L));
    }
  }

  @Test
  void definitionEditedInPlaceParksItsRunningSagasOnly() {
    try (var app = new Application("")) {
      app.ignored.add("charge");
      app.start(ORCHESTRATOR, "running", 1);
      app.ignored.clear();
      app.definitions = Definitions.of(order(1).step(step("mail", "stock")).build());
      app.restart(ORCHESTRATOR);
      app.start(ORCHESTRATOR, "new", 1);

      assertThat(app.counts(ORCHESTRATOR)).isEqualTo(Map.of(COMPLETED, 1L, PARKED, 1L));
      assertThat(app.get(ORCHESTRATOR, "running").note()).contains("was changed");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {ORCHESTRATOR, OWNER})
  void requestFunctionThatReturnsNullRefusesItsStep(String node) {
    try (var app = new Application("")) {
      var reserve = Step.of("reserve", "stock", "reserve", known -> null);
      app.definitions = Definitions.of(SagaDefinition.named("order", 1).pivot(reserve).build());
      app.choreographies =
          List.of(
              Choreography.named("order", "placed")
                  .when("placed")
                  .then("stock", "reserve", known -> null, "reserved", "sold-out"));
      app.restartAll();
      app.start(node, "web", 1);

      assertThat(app.requests).isEmpty();
      assertThat(app.get(node, "web").status()).isEqualTo(COMPENSATED);
      assertThat(app.get(node, "web").note()).contains("the request is null");
    }
  }
}
