package dev.troupe.transactions.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.transactions.twophase.Decision.Acknowledge;
import dev.troupe.transactions.twophase.Decision.Commit;
import dev.troupe.transactions.twophase.Decision.Decided;
import dev.troupe.transactions.twophase.Decision.Find;
import dev.troupe.transactions.twophase.Decision.Resolve;
import dev.troupe.transactions.twophase.Decision.Undecided;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the group decides, remembers and forgets. */
class DecisionsTest {

  private static final long LIFESPAN = 15_000;

  private Decisions state =
      Decisions.group(
              TwoPhaseSettings.from(
                  ConfigFactory.parseString(
                          "troupe.two-phase { decision-ttl = 15s, max-decisions = 2 }")
                      .withFallback(ConfigFactory.load())))
          .empty();

  private long moment = 1;

  private Object does(Change<?> change) {
    var step = state.pass(moment).state().apply(change, moment);
    state = step.state();
    return step.reply();
  }

  private Object find(String transaction) {
    return state.answer(new Find(transaction)).orElseThrow();
  }

  private void time(long millis) {
    moment += millis;
    state = state.pass(moment).state();
    assertThat(state.nextDue()).isGreaterThan(moment);
  }

  private static Commit commit(String transaction, String attempt, long count) {
    return new Commit(transaction, attempt, List.of("n1", "n2"), count);
  }

  @Test
  void firstDecisionIsFinal() {
    assertThat(does(new Resolve("a", "in doubt"))).isEqualTo(new Decided("a", "", "in doubt"));
    assertThat(does(commit("a", "1", 0))).isEqualTo(new Decided("a", "", "in doubt"));
    assertThat(does(commit("b", "1", 0))).isEqualTo(new Decided("b", "1", ""));
    assertThat(does(commit("b", "2", 0))).isEqualTo(new Decided("b", "1", ""));
    assertThat(does(new Resolve("b", "in doubt"))).isEqualTo(new Decided("b", "1", ""));
  }

  @Test
  void unacknowledgedDecisionDoesNotExpire() {
    does(commit("a", "1", 0));
    does(new Acknowledge("n1", List.of("a", "never heard of")));
    time(10 * LIFESPAN);
    assertThat(find("a")).isEqualTo(new Decided("a", "1", ""));
    does(new Acknowledge("n2", List.of("a")));
    assertThat(find("a")).isEqualTo(new Decided("a", "1", ""));
    time(LIFESPAN);
    assertThat(find("a")).isInstanceOf(Undecided.class);
  }

  @Test
  void lateAcknowledgementOfAnEarlierAttemptDoesNotReleaseTheDecision() {
    var first = List.of(new Decision.Applied("a", "1"));
    does(commit("a", "1", 0));
    does(new Decision.AcknowledgeAttempts("n1", first));
    does(new Decision.AcknowledgeAttempts("n2", first));
    time(LIFESPAN);
    does(commit("a", "2", 1));
    does(new Decision.AcknowledgeAttempts("n1", first));
    does(new Decision.AcknowledgeAttempts("n2", List.of(new Decision.Applied("a", "2"))));
    time(2 * LIFESPAN);
    assertThat(does(new Resolve("a", "n1 is in doubt"))).isEqualTo(new Decided("a", "2", ""));
  }

  /** A slow coordinator comes when nobody remembers that its transaction was given up. */
  @Test
  void commitThatPredatesAnExpiredDecisionAborts() {
    long slow = ((Undecided) find("a")).count();
    does(new Resolve("a", "in doubt"));
    long next = ((Undecided) find("b")).count();
    time(LIFESPAN);
    assertThat(find("a")).isInstanceOf(Undecided.class);
    assertThat(does(commit("a", "1", slow))).isEqualTo(new Decided("a", "", "it took too long"));
    assertThat(does(commit("b", "1", next))).isEqualTo(new Decided("b", "1", ""));
  }

  @Test
  void newTransactionsAreRejectedAtTheLimit() {
    does(new Resolve("a", "in doubt"));
    does(new Resolve("b", "in doubt"));
    assertThat(find("a")).isInstanceOf(Decided.class);
    assertThat(((Ask.Refusal) find("c")).why()).contains("max-decisions");
    time(LIFESPAN);
    assertThat(find("c")).isInstanceOf(Undecided.class);
  }

  @Test
  void snapshotRestoresTheState() throws IOException {
    does(new Resolve("a", "in doubt"));
    time(LIFESPAN);
    does(commit("b", "1", 1));
    var form = Decisions.group(TwoPhaseSettings.from(ConfigFactory.load())).form();
    var bytes = new ByteArrayOutputStream();
    form.write(state.image(), bytes);
    assertThat(form.read(new ByteArrayInputStream(bytes.toByteArray()), state)).isEqualTo(state);
  }
}
