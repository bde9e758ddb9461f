package dev.troupe.transactions.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.transactions.twophase.Decision.Acknowledge;
import dev.troupe.transactions.twophase.Decision.Commit;
import dev.troupe.transactions.twophase.Decision.Decided;
import dev.troupe.transactions.twophase.Decision.Find;
import dev.troupe.transactions.twophase.Decision.Undecided;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the group records and expires decisions. */
class DecisionsTest {

  private static final long TTL = 15_000;

  private Decisions state =
      Decisions.group(
              TwoPhaseSettings.from(
                  ConfigFactory.parseString(
                          "troupe.two-phase { decision-ttl = 15s, max-decisions = 2 }")
                      .withFallback(ConfigFactory.load())))
          .empty();

  private long now = 1;

  private Object apply(Change<?> change) {
    var step = state.pass(now).state().apply(change, now);
    state = step.state();
    return step.reply();
  }

  private Object find(String transaction) {
    return state.answer(new Find(transaction)).orElseThrow();
  }

  private void time(long millis) {
    now += millis;
    state = state.pass(now).state();
    assertThat(state.nextDue()).isGreaterThan(now);
  }

  private static Commit commit(String transaction, String attempt, long count) {
    return new Commit(transaction, attempt, List.of("n1", "n2"), count);
  }

  @Test
  void firstDecisionIsFinal() {
    assertThat(apply(Decision.abort("a", "in doubt"))).isEqualTo(new Decided("a", "", "in doubt"));
    assertThat(apply(commit("a", "1", 0))).isEqualTo(new Decided("a", "", "in doubt"));
    assertThat(apply(commit("b", "1", 0))).isEqualTo(new Decided("b", "1", ""));
    assertThat(apply(commit("b", "2", 0))).isEqualTo(new Decided("b", "1", ""));
    assertThat(apply(Decision.abort("b", "in doubt"))).isEqualTo(new Decided("b", "1", ""));
  }

  @Test
  void unacknowledgedDecisionDoesNotExpire() {
    apply(commit("a", "1", 0));
    apply(new Acknowledge("n1", List.of("a", "never heard of")));
    time(10 * TTL);
    assertThat(find("a")).isEqualTo(new Decided("a", "1", ""));
    apply(new Acknowledge("n2", List.of("a")));
    assertThat(find("a")).isEqualTo(new Decided("a", "1", ""));
    time(TTL);
    assertThat(find("a")).isInstanceOf(Undecided.class);
  }

  @Test
  void lateAcknowledgementOfAnEarlierAttemptDoesNotReleaseTheDecision() {
    var first = List.of(new Decision.Applied("a", "1"));
    apply(commit("a", "1", 0));
    apply(new Decision.AcknowledgeAttempts("n1", first));
    apply(new Decision.AcknowledgeAttempts("n2", first));
    time(TTL);
    apply(commit("a", "2", 1));
    apply(new Decision.AcknowledgeAttempts("n1", first));
    apply(new Decision.AcknowledgeAttempts("n2", List.of(new Decision.Applied("a", "2"))));
    time(2 * TTL);
    assertThat(apply(Decision.abort("a", "n1 is in doubt"))).isEqualTo(new Decided("a", "2", ""));
  }

  /** A slow coordinator proposes its commit after the abort of its transaction has expired. */
  @Test
  void commitThatPredatesAnExpiredDecisionAborts() {
    long slow = ((Undecided) find("a")).newest();
    apply(Decision.abort("a", "in doubt"));
    long next = ((Undecided) find("b")).newest();
    time(TTL);
    assertThat(find("a")).isInstanceOf(Undecided.class);
    assertThat(apply(commit("a", "1", slow))).isEqualTo(new Decided("a", "", "it took too long"));
    assertThat(apply(commit("b", "1", next))).isEqualTo(new Decided("b", "1", ""));
  }

  @Test
  void newTransactionsAreRejectedAtTheLimit() {
    apply(Decision.abort("a", "in doubt"));
    apply(Decision.abort("b", "in doubt"));
    assertThat(find("a")).isInstanceOf(Decided.class);
    assertThat(((Ask.Refusal) find("c")).why()).contains("max-decisions");
    time(TTL);
    assertThat(find("c")).isInstanceOf(Undecided.class);
  }

  @Test
  void snapshotRestoresTheState() throws IOException {
    apply(Decision.abort("a", "in doubt"));
    time(TTL);
    apply(commit("b", "1", 1));
    var form = Decisions.group(TwoPhaseSettings.from(ConfigFactory.load())).form();
    var bytes = new ByteArrayOutputStream();
    form.write(state.image(), bytes);
    assertThat(form.read(new ByteArrayInputStream(bytes.toByteArray()), state)).isEqualTo(state);
  }
}
