package dev.troupe.transactions.typedsaga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.typedsaga.Unanswered.Reply;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnansweredTest {
  private static final long TICK = 100_000_000;

  private static Unanswered<Integer> withHundredRequests(Reply reply) {
    var requests = new Unanswered<Integer>(reply);
    IntStream.range(0, 100).forEach(it -> requests.add(it, 0));
    return requests;
  }

  private static List<Integer> resentUntil(Unanswered<Integer> requests, int ticks) {
    return IntStream.rangeClosed(1, ticks)
        .mapToObj(it -> requests.takeDue(it * TICK))
        .flatMap(List::stream)
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void slowServerGetsNothingTwice(Reply reply) {
    var requests = withHundredRequests(reply);

    for (int answered = 0; answered < 100; answered++) {
      long now = 5 * TICK * (answered + 1);
      assertThat(requests.takeDue(now)).isEmpty();
      requests.remove(answered, true, now);
    }
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsDueBeforeTheEarliestTime(Reply reply) {
    var requests = withHundredRequests(reply);
    long earliest = requests.earliestDue(3 * TICK);

    assertThat(requests.takeDue(earliest - 1)).isEmpty();
    assertThat(requests.takeDue(earliest)).isNotEmpty();
  }

  @Test
  void silentServerGetsOneProbeASecondAndTheRestOnceItAnswers() {
    var requests = withHundredRequests(Reply.PROMPT);

    var probes = resentUntil(requests, 100);
    assertThat(probes).hasSize(10);

    requests.remove(probes.getLast(), true, 100 * TICK);
    assertThat(requests.takeDue(101 * TICK)).hasSize(99);
  }

  @ParameterizedTest
  @EnumSource
  void overtakenRequestIsResent(Reply reply) {
    var requests = new Unanswered<String>(reply);
    requests.add("lost", 0);
    requests.add("later", 10 * TICK);

    requests.remove("later", true, 11 * TICK);

    assertThat(requests.takeDue(11 * TICK)).containsExactly("lost");
  }

  @Test
  void heldRequestsAreAllPolledButFewAtATime() {
    var requests = withHundredRequests(Reply.HELD);

    assertThat(requests.takeDue(10 * TICK)).hasSize(20);
    assertThat(resentUntil(requests, 15)).hasSize(80).doesNotHaveDuplicates();
  }

  @Test
  void runsAreResentAtThePaceOfTheReplies() {
    var requests = withHundredRequests(Reply.HELD_UNTIL_RESENT);

    var probes = resentUntil(requests, 19);
    assertThat(probes).hasSize(10);

    probes.forEach(it -> requests.remove(it, true, 30 * TICK));
    assertThat(requests.takeDue(70 * TICK)).hasSize(11);
  }
}
