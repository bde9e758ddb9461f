package dev.troupe.transactions.typedsaga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Done;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Participant.Refused;
import dev.troupe.transactions.typedsaga.ParticipantState.Action;
import dev.troupe.transactions.typedsaga.ParticipantState.Change;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;

class ParticipantStateTest {

  private final ParticipantState state =
      new ParticipantState(new ConcurrentSkipListMap<>(), new TreeMap<>());
  private int calls;

  private Participant.Reply send(long key, String what, String newState) {
    var request =
        new Perform(new RequestKey("shard", key), "order:1/1", "step", what, Facts.NONE, null);
    var action =
        new Action(
            what.equals("undo"),
            (facts, stored) -> {
              calls++;
              if (newState == null) {
                throw new IllegalStateException("sold out");
              }
              return new Change("key", newState);
            });
    var decided = state.decide(request, action);
    var reply = state.reply(request, decided);
    decided.ifPresent(state::apply);
    return reply;
  }

  @Test
  void actionAndCompensationApplyOnceUnderAnyRequestKey() {
    for (long key : new long[] {1, 1, 2}) {
      assertThat(send(key, "do", "done")).isInstanceOf(Done.class);
    }
    for (long key : new long[] {3, 3, 4}) {
      assertThat(send(key, "undo", "undone")).isInstanceOf(Done.class);
    }
    assertThat(send(1, "do", "late")).isInstanceOf(Done.class);
    assertThat(calls).isEqualTo(2);
    assertThat(state.values()).containsEntry("key", "undone");
  }

  @Test
  void compensationBeforeItsActionChangesNothingAndBlocksTheAction() {
    assertThat(send(2, "undo", "undone")).isInstanceOf(Done.class);
    assertThat(send(1, "do", "done")).isInstanceOf(Refused.class);
    assertThat(calls).isZero();
  }

  @Test
  void refusalIsFinalForItsRequestKeyOnly() {
    assertThat(send(1, "do", null)).asString().contains("Refused", "sold out");
    assertThat(send(1, "do", "done")).isInstanceOf(Refused.class);
    assertThat(state.values()).isEmpty();
    assertThat(send(2, "do", "done")).isInstanceOf(Done.class);
    assertThat(send(1, "do", "done")).isInstanceOf(Refused.class);
  }
}
