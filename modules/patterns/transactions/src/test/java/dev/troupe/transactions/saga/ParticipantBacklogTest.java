package dev.troupe.transactions.saga;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A participant that works through a backlog has not lost the requests at its end. */
class ParticipantBacklogTest {
  private final ShardDriver shard =
      new ShardDriver(SagaDefinition.named("order", 1).pivot(Step.of("stock", "take")).build());

  @BeforeEach
  void firstOfThreeRequestsIsAnswered() {
    shard.environment =
        new ShardEnvironment() {
          @Override
          public Receiver receiverOf(Request request) {
            return Receiver.HOSTED_PARTICIPANT;
          }
        };
    shard.restart();
    LongStream.rangeClosed(1, 3).forEach(shard::start);
    shard.done(1, "take");
  }

  private boolean isSecondRetriedAfter(Duration time) {
    shard.pass(time);
    shard.attemptTimedOut(2, "take");
    return !shard.retry(shard.request(2, "take").key()).isEmpty();
  }

  @Test
  void requestIsQueuedWhileItsParticipantRepliesToEarlierOnes() {
    assertThat(isSecondRetriedAfter(ofSeconds(1))).isFalse();
    assertThat(isSecondRetriedAfter(ofSeconds(2))).isTrue();
  }

  @Test
  void requestIsLostOnceALaterOneHasItsReply() {
    shard.done(3, "take");

    assertThat(isSecondRetriedAfter(ofSeconds(1))).isTrue();
  }
}
