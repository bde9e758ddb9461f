package dev.troupe.consensus.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.outcome.OutcomeLog.Answered;
import dev.troupe.consensus.outcome.OutcomeLog.Commit;
import dev.troupe.consensus.outcome.OutcomeLog.Edit;
import dev.troupe.core.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OutcomeStateTest {
  private static final Bytes FIRST = Bytes.of("the first document, which is longer than one block");
  private static final Bytes SECOND = Bytes.of(FIRST.text() + ", and more");

  private OutcomeState state = OutcomeState.EMPTY;

  private void commit(long revision, long time, Edit edit, Answered... replies) {
    for (var part :
        new Commit(Optional.ofNullable(edit), List.of(replies), 100_000, 0)
            .parts(7, revision, 16)) {
      state = state.apply(part, time, 1_000).apply(part, time, 1_000); // each with a duplicate
    }
  }

  @Test
  void commitAppliesOnlyToTheRevisionThatItWasComputedFrom() {
    commit(0, 0, Edit.between(Bytes.NONE, FIRST));
    commit(0, 0, Edit.between(Bytes.NONE, SECOND), new Answered(1, 1, Optional.empty(), FIRST));

    assertThat(state.document()).contains(FIRST);
    assertThat(state.replies().find(1, 1)).isEmpty();
    assertThat(state.uploads()).isEmpty();
  }

  @Test
  void replicaWithAnotherDocumentDropsItUntilTheWholeArrives() {
    commit(0, 0, Edit.between(Bytes.NONE, FIRST));
    state.document().orElseThrow().array()[3] ^= 1;
    commit(1, 0, Edit.between(FIRST, SECOND));
    assertThat(state.hasDiverged()).isTrue();

    commit(2, 0, Edit.between(Bytes.NONE, SECOND));
    assertThat(state.document()).contains(SECOND);
  }

  @Test
  void evictedReplyIsNotTakenForANewCommand() {
    commit(0, 0, null, new Answered(5, 3, Optional.of("key"), FIRST));
    commit(1, 70_000, null);

    assertThat(state.replies().find(5, 3)).isEmpty();
    assertThat(state.replies().mayBeEvicted(5, 3)).isTrue();
    assertThat(state.replies().mayBeEvicted(5, 5)).isFalse();
    assertThat(state.replies().byKey().find("key")).contains(FIRST);
    state = state.at(state.replies().nextDue());
    assertThat(state.replies().byKey()).isEqualTo(ReplyCache.EMPTY);
  }

  @Test
  void deltaRestoresTheTargetAndGrowsOnlyWithTheEdits() {
    var random = new Random(1);
    for (int run = 0; run < 300; run++) {
      var text = new StringBuilder();
      random
          .ints(random.nextInt(1 << random.nextInt(12)))
          .forEach(
              it ->
                  text.append("\"account-")
                      .append(it)
                      .append("\":{\"currency\":\"EUR\",\"blocked\":false,\"cents\":0},"));
      byte[] base = Bytes.of(text.toString()).array();
      int edits = random.nextInt(5);
      for (int i = 0; i < edits; i++) {
        int at = random.nextInt(text.length() + 1);
        text.replace(at, at + random.nextInt(100), "x".repeat(random.nextInt(10)));
      }
      byte[] target = Bytes.of(text.toString()).array();
      byte[] delta = Delta.between(base, target);

      assertThat(Delta.apply(base, delta)).isEqualTo(target);
      assertThat(delta.length).isLessThan(50 + 500 * edits);
    }
  }
}
