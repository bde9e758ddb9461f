package dev.troupe.core.cluster;

import static dev.troupe.core.cluster.FormationState.Step.END;
import static dev.troupe.core.cluster.FormationState.Step.FOUND;
import static dev.troupe.core.cluster.FormationState.Step.JOIN;
import static dev.troupe.core.cluster.FormationState.Step.NOTHING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.formation.Greeting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The contacts are a, b and c; "a1" is the first incarnation of a. */
class FormationStateTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Duration STABLE = Duration.ofSeconds(4);

  private Duration now = Duration.ofDays(-1); // nanoTime may be negative
  private FormationState state = state("a", "b", "c");

  private static FormationState state(String... contacts) {
    return new FormationState(List.of(contacts), List.of(contacts), TIMEOUT, STABLE);
  }

  /** {@code says("a1", "a1", "b1")}: it is in a cluster with b. */
  private static Greeting says(String who, String... members) {
    var uids = new TreeSet<Long>();
    for (String member : members) {
      uids.add(uid(member));
    }
    return new Greeting(
        who.substring(0, 1), uid(who), uids, "", false, List.of(), List.of(), "", List.of());
  }

  /** Returns the greeting of a node that is in no cluster and votes for this founder. */
  private static Greeting names(String who, String founder) {
    return new Greeting(
        who.substring(0, 1),
        uid(who),
        new TreeSet<>(),
        founder,
        false,
        List.of(),
        List.of(),
        "",
        List.of());
  }

  private static long uid(String life) {
    return life.charAt(0) * 10L + life.charAt(1);
  }

  private FormationState.Step step(Greeting self, Greeting... heard) {
    for (Greeting greeting : heard) {
      state.hear(greeting, now);
    }
    return state.step(self, Set.of(), now);
  }

  /** Repeats these greetings for this long, or until there is a step to take. */
  private FormationState.Step after(Duration time, Greeting self, Greeting... heard) {
    FormationState.Step step = step(self, heard);
    Duration end = now.plus(time);
    while (step == NOTHING && now.compareTo(end) < 0) {
      now = now.plusMillis(500);
      step = step(self, heard);
    }
    return step;
  }

  @Test
  void firstContactFormsTheClusterAsSoonAsItHasTheVotes() {
    assertThat(step(says("a1"), says("b1"), says("c1"))).isEqualTo(NOTHING);
    assertThat(step(says("a1"), names("b1", "a"))).isEqualTo(FOUND);
    assertThat(step(says("a1"), names("c1", "a"))).as("once").isEqualTo(NOTHING);
    state = state("a", "b", "c");
    assertThat(after(STABLE, says("b1"), says("a1"), says("c1"))).isEqualTo(NOTHING);
    assertThat(state.founder()).isEqualTo("a");
  }

  @Test
  void majorityFormsTheClusterAfterWaitingForTheFirstContact() {
    assertThat(step(says("b1"), names("c1", "b"))).isEqualTo(NOTHING);
    assertThat(after(TIMEOUT, says("b1"), names("c1", "b"))).isEqualTo(FOUND);
  }

  /** On a busy machine, some greetings arrive late. */
  @Test
  void earlierVoteIsNotOverriddenByALaterContact() {
    assertThat(after(TIMEOUT, says("c1"), says("b1"))).isEqualTo(NOTHING);
    assertThat(state.founder()).isEqualTo("b");
    step(says("c1"), says("a1"), says("b1"));
    assertThat(state.founder()).isEmpty();
    after(Duration.ofSeconds(5), says("c1"), says("a1"), says("b1"));
    assertThat(state.founder()).as("while b may still count it").isEmpty();
    after(TIMEOUT, says("c1"), says("a1"), says("b1"));
    assertThat(state.founder()).isEqualTo("a");
  }

  @Test
  void isolatedNodeFormsNoCluster() {
    assertThat(after(Duration.ofMinutes(9), says("a1"))).isEqualTo(NOTHING);
  }

  @Test
  void expiredGreetingDoesNotCount() {
    step(says("b1"), says("c1"));
    now = now.plusSeconds(6);
    assertThat(after(STABLE, says("b1"))).isEqualTo(NOTHING);
    assertThat(state.waiting()).containsExactly("b");
  }

  @Test
  void ofTwoContactsOnlyTheFirstFormsAClusterAlone() {
    state = state("a", "b");
    assertThat(after(TIMEOUT, says("a1"))).isEqualTo(FOUND);
    state = state("a", "b");
    assertThat(after(STABLE, says("b1"))).isEqualTo(NOTHING);
  }

  @Test
  void noSecondClusterIsFormedWhenOneExists() {
    assertThat(step(says("a1"), says("b1"), says("c1", "c1"))).isEqualTo(JOIN);
    assertThat(after(STABLE, says("a1"), says("b1"), says("c1", "c1"))).isEqualTo(NOTHING);
  }

  /** Each join attempt costs a member a fraction of a second. */
  @Test
  void joiningNodeTriesKnownMembersAndThenOthers() {
    assertThat(step(says("a1"), says("b1", "b1"))).isEqualTo(JOIN);
    assertThat(state.joined()).containsExactly("b");
    assertThat(after(STABLE, says("a1"), says("b1", "b1"), says("c1", "b1", "c1")))
        .isEqualTo(NOTHING);
    assertThat(after(TIMEOUT.multipliedBy(2), says("a1"), says("c1", "b1", "c1")))
        .as("b does not let it in")
        .isEqualTo(JOIN);
    assertThat(state.joined()).contains("c");
  }

  /** Otherwise it would have to abstain when the other contacts arrive. */
  @Test
  void minorityDoesNotVote() {
    state = state("a", "b", "c", "d", "e");
    assertThat(after(STABLE, says("b1"), says("c1"))).isEqualTo(NOTHING);
    assertThat(state.founder()).isEmpty();
    after(TIMEOUT, says("b1"), says("c1"), says("d1"));
    assertThat(state.founder()).isEqualTo("b");
  }

  @Test
  void nodeThatIsNotAContactOnlyJoins() {
    assertThat(after(STABLE, says("x1"))).isEqualTo(NOTHING);
    assertThat(after(STABLE, says("x1"), says("a1"), says("b1"), says("c1"))).isEqualTo(NOTHING);
  }

  @Test
  void nodeWithoutContactsDoesNotFormACluster() {
    state = state();
    assertThat(after(STABLE, says("a1"))).isEqualTo(NOTHING);
    assertThat(after(STABLE, says("a1", "a1"))).isEqualTo(NOTHING);
  }

  /** It was paused while the others stopped and formed a new cluster without it. */
  @Test
  void smallerClusterExitsAfterSeeingTheLargerForAWhile() {
    var paused = says("a1", "a1", "b1", "c1");
    var b = says("b2", "b2", "c2");
    var c = says("c2", "b2", "c2");
    assertThat(after(STABLE.minusSeconds(1), paused, b, c)).isEqualTo(NOTHING);
    assertThat(after(TIMEOUT, paused, b, c)).isEqualTo(END);
    state = state("a", "b", "c");
    assertThat(after(STABLE.multipliedBy(2), b, paused, c)).isEqualTo(NOTHING);
  }

  @Test
  void clusterWithTheFirstContactWinsATie() {
    assertThat(after(STABLE, says("c1", "c1"), says("b1", "b1"))).isEqualTo(END);
    state = state("a", "b", "c");
    assertThat(after(STABLE, says("b1", "b1"), says("c1", "c1"))).isEqualTo(NOTHING);
  }

  /** This happens to a node that forms a cluster after another cluster has admitted it. */
  @Test
  void nodeKnownToOnlyOneSideIsNotInTheSameCluster() {
    var alone = says("a1", "a1");
    var b = says("b1", "a1", "b1", "c1");
    var c = says("c1", "a1", "b1", "c1");
    assertThat(after(STABLE.multipliedBy(2), alone, b, c))
        .as("b's news may be late")
        .isEqualTo(NOTHING);
    assertThat(after(STABLE.multipliedBy(10), alone, b, c)).isEqualTo(END);
    state = state("a", "b", "c");
    assertThat(after(STABLE.multipliedBy(20), b, alone, c)).isEqualTo(NOTHING);
  }

  /** Only c had heard of b1. The others ignore its gossip, so nothing else ends this state. */
  @Test
  void nodeThatWasAdmittedByAFailedMemberExitsSooner() {
    assertThat(stepsWhileUnknown(Set.of("a", "b", "d", "e"))).contains(END);
    assertThat(stepsWhileUnknown(Set.of("a", "b", "c", "d", "e"))).containsOnly(NOTHING);
  }

  private List<FormationState.Step> stepsWhileUnknown(Set<String> reachable) {
    state = state("a", "b", "c", "d", "e");
    var steps = new ArrayList<FormationState.Step>();
    for (int i = 0; i < 8; i++) {
      now = now.plus(STABLE.dividedBy(2));
      for (String other : List.of("a1", "d1", "e1")) {
        state.hear(says(other, "a1", "c1", "d1", "e1"), now);
      }
      steps.add(state.step(says("b1", "a1", "b1", "c1", "d1", "e1"), reachable, now));
    }
    return steps;
  }

  @Test
  void reachableMembersNeedNoGreeting() {
    for (int i = 0; i < 20; i++) {
      now = now.plusMillis(500);
      state.hear(says("c1", "c1"), now);
      assertThat(state.step(says("b1", "a1", "b1"), Set.of("a", "b"), now)).isEqualTo(NOTHING);
    }
  }
}
