package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecoveryTest {

  private final Recovery recovery = new Recovery(2, Recovery.PERMIT_TIMEOUT);

  @Test
  void permitsAreLimitedAndHandedOutInOrder() {
    recovery.enqueue(LongStream.rangeClosed(1, 5).mapToObj(ShardDriver::id).toList());
    assertThat(recovery.next()).isEqualTo(List.of(ShardDriver.id(1), ShardDriver.id(2)));
    assertThat(recovery.next()).isEmpty();
    recovery.release(ShardDriver.id(2));
    recovery.release(ShardDriver.id(2));
    assertThat(recovery.next()).isEqualTo(List.of(ShardDriver.id(3)));
    recovery.release(ShardDriver.id(9));
    assertThat(recovery.next()).isEmpty();
    recovery.release(ShardDriver.id(1));
    recovery.release(ShardDriver.id(3));
    assertThat(recovery.next()).isEqualTo(List.of(ShardDriver.id(4), ShardDriver.id(5)));
    recovery.release(ShardDriver.id(4));
    assertThat(recovery.next()).isEmpty();
  }
}
