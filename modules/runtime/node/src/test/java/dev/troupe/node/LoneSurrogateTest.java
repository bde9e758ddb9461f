package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.consensus.paxos.Paxos;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.node.registers.Register;
import dev.troupe.node.registers.RegisterCodec;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Saga;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * An unpaired surrogate cannot be serialized, so an actor that had to write one would fail and stop
 * its node. No client may therefore create a message with one.
 */
class LoneSurrogateTest {

  private static final String HALF = "J\ud83c";
  private static final RequestKey ID = new RequestKey("w", 1);

  @Test
  void protocolMessagesRejectUnpairedSurrogates() {
    List<ThrowingCallable> attempts =
        List.of(
            () -> new RequestKey(HALF, 1),
            () -> new Ledger.Invoice(ID, HALF, 1),
            () -> new Paxos.Propose(HALF, "v", null),
            () -> new Paxos.Propose("d", HALF, null),
            () -> new Paxos.Ask(HALF, null),
            () -> new Paxos.GetStatus(HALF, null),
            () -> Facts.of(HALF, "v"),
            () -> Facts.of("card", HALF),
            () -> new Saga.Start(ID, HALF, Facts.NONE, null),
            () -> new Saga.Resume(ID, HALF, null),
            () -> new Saga.Abandon(ID, HALF, "put right", null),
            () -> new Saga.Abandon(ID, "ada", HALF, null),
            () -> new Heartbeat.Metadata(0, HALF, "1"),
            () -> new Profile.Property("zone", HALF),
            () -> new Profile.Property(HALF, "a"),
            () -> new Profile(List.of(HALF), "1", 0, List.of()),
            () -> new RegisterCodec().bytes(new Register.Put("k", HALF)),
            () ->
                new RegisterCodec().bytes(new Register.CompareAndSet("k", Optional.of(HALF), "v")));
    for (ThrowingCallable attempt : attempts) {
      assertThatIllegalArgumentException()
          .isThrownBy(attempt)
          .withMessageContainingAll(
              "character 2 is an unpaired surrogate", "send the whole character");
    }
  }

  @Test
  void reasonIsTruncatedAtACodePoint() {
    String reason = "x".repeat(Saga.LONGEST_REASON - 2) + "🎃🎃";
    assertThat(new Saga.Abandon(ID, "ada", reason, null).reason())
        .isEqualTo("x".repeat(Saga.LONGEST_REASON - 2) + "…");
  }
}
