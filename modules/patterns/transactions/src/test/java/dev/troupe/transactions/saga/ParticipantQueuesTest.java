package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ParticipantQueuesTest {
  private static final Instant SENT = Instant.EPOCH;

  private final ParticipantQueues queues = new ParticipantQueues();

  private static Request request(String participant, long sequence) {
    return new Request(new RequestKey("shard", sequence), participant, "take", Facts.NONE);
  }

  @Test
  void requestIsQueuedWhileItsParticipantRepliesToEarlierOnes() {
    queues.replied(request("stock", 1), SENT.plusSeconds(1));

    assertThat(queues.isQueued(request("stock", 2), SENT)).isTrue();
    assertThat(queues.isQueued(request("cards", 2), SENT)).isFalse();
    assertThat(queues.isQueued(request("stock", 2), SENT.plusSeconds(2))).isFalse();
  }

  @Test
  void requestIsLostOnceALaterOneHasItsReply() {
    queues.replied(request("stock", 1), SENT.plusSeconds(1));
    queues.replied(request("stock", 3), SENT.plusSeconds(2));

    assertThat(queues.isQueued(request("stock", 2), SENT)).isFalse();
  }
}
