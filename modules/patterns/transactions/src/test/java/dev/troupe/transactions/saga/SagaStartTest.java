package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.saga.Saga.AlreadyStarted;
import dev.troupe.transactions.saga.Saga.Conflict;
import dev.troupe.transactions.saga.Saga.NoSuchDefinition;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.NotRegistered;
import dev.troupe.transactions.saga.Saga.Overloaded;
import dev.troupe.transactions.saga.Saga.StartExpired;
import dev.troupe.transactions.saga.Saga.Started;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Starting sagas: duplicates, limits and versions. */
class SagaStartTest {

  private final ShardDriver shard = new ShardDriver(Plans.order(1));

  @Test
  void duplicateStartStartsNothing() {
    shard.start(1);
    int events = shard.events.size();
    assertThat(shard.start(1)).isEqualTo(new AlreadyStarted(ShardDriver.id(1), 1));
    shard.restart();
    assertThat(shard.start(1)).isEqualTo(new AlreadyStarted(ShardDriver.id(1), 1));
    assertThat(shard.start(1, "order", Facts.of("item", "lamp")))
        .isEqualTo(new Conflict(ShardDriver.id(1), "order", Facts.of("item", "book")));
    assertThat(shard.events).hasSize(events);
  }

  @Test
  void duplicateStartAfterExpiryIsRejected() {
    var small = new ShardDriver("max-finished = 1", Definitions.of(Plans.order(1)));
    for (int i = 1; i <= 2; i++) {
      small.start(i);
      small.refuse(i, "reserve");
    }
    assertThat(small.state.table().get(ShardDriver.id(1)))
        .isEqualTo(new NoSuchSaga(ShardDriver.id(1)));
    assertThat(small.start(1))
        .as("its session has not expired")
        .isEqualTo(new AlreadyStarted(ShardDriver.id(1), 1));
    small.pass(Duration.ofMinutes(16));
    small.start(3);
    small.restartFromSnapshot();
    assertThat(small.start(1)).isEqualTo(new StartExpired(ShardDriver.id(1)));
  }

  @Test
  void limitRejectsStartsAndCountsParkedSagas() {
    var small = new ShardDriver("max-running = 2", Definitions.of(Plans.order(1)));
    small.start(1);
    small.start(2);
    List.of("reserve", "charge").forEach(step -> small.done(1, step));
    small.silence(1, "ship");
    assertThat(small.start(3))
        .isEqualTo(new Overloaded(ShardDriver.id(3), "troupe.saga.max-running = 2"));
    small.abandon(1);
    assertThat(small.start(3)).isInstanceOf(Started.class);
  }

  @Test
  void anUnknownDefinitionIsNamed() {
    assertThat(shard.start(1, "refund", Facts.NONE))
        .isEqualTo(new NoSuchDefinition(ShardDriver.id(1), "refund"));
  }

  @Test
  void aRunningSagaKeepsItsVersionWhileNewOnesTakeTheNewest() {
    shard.start(1);
    var second = SagaDefinition.named("order", 2).pivot(Plans.step("everything")).build();
    shard.definitions = Definitions.of(Plans.order(1), second);
    shard.restart();
    shard.start(2);
    assertThat(shard.saga(2).version()).isEqualTo(2);
    shard.done(1, "reserve");
    assertThat(shard.saga(1).version()).isEqualTo(1);
    assertThat(shard.status(1, "charge")).isEqualTo(StepStatus.DOING);
  }

  @Test
  void sagaIsParkedWhileItsVersionIsMissing() {
    shard.start(1);
    Request first = shard.request(1, "reserve");
    Definitions old = shard.definitions;
    shard.definitions = Definitions.of(Plans.order(2));
    shard.restart();
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    assertThat(shard.saga(1).note()).contains("version 1 of 'order'");
    assertThat(shard.resume(1)).isEqualTo(new NotRegistered(ShardDriver.id(1), "order", 1));
    assertThat(shard.attemptTimedOut(1, "reserve")).as("nothing is sent").isTrue();
    assertThat(shard.status(1, "reserve")).isEqualTo(StepStatus.DOING);

    shard.definitions = old;
    shard.restart();
    assertThat(shard.resume(1)).isEqualTo(new Saga.Accepted(ShardDriver.id(1)));
    assertThat(shard.request(1, "reserve")).as("the request is unchanged").isEqualTo(first);
    shard.done(1, "reserve");
    assertThat(shard.status(1, "charge")).isEqualTo(StepStatus.DOING);
  }
}
