package dev.troupe.transactions.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.simulation.HostileInput;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant.Done;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Participant.Refused;
import dev.troupe.transactions.saga.Participant.Reply;
import dev.troupe.transactions.saga.Saga;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A model of correct participants with a database that never fails. Actions whose names start with
 * "un" are compensations; "approve" is never answered.
 *
 * <p>An action checks before it acts, and its stock or credit suffices only once. As the protocol
 * demands, a known key gets its first reply. So a retry under another key is refused while the
 * effect stands.
 */
final class Services {

  private record Answered(String request, Reply reply) {}

  private final HostileInput input;
  private int compensations;
  private final Map<String, Answered> byKey = new HashMap<>();
  private final Set<String> done = new HashSet<>();
  private final Set<String> compensated = new HashSet<>();
  private final Set<String> retriedWhenDone = new TreeSet<>();

  Services(HostileInput input) {
    this.input = input;
  }

  void perform(Perform perform) {
    if (perform.what().equals("approve")) {
      return;
    }
    if (!perform.what().startsWith("un") && done.contains(perform.saga() + " " + perform.step())) {
      retriedWhenDone.add(perform.step());
    }
    String request = perform.what() + " of " + perform.saga();
    Answered first =
        byKey.computeIfAbsent(
            perform.step() + " " + perform.key(), key -> new Answered(request, decide(perform)));
    if (!first.request().equals(request)) {
      throw new AssertionError("a request key was reused for another request");
    }
    perform.replyTo().tell(first.reply());
  }

  private Reply decide(Perform perform) {
    String step = perform.saga() + " " + perform.step();
    if (perform.what().startsWith("un") && parksItsSaga(perform)) {
      return new Refused(perform.key(), "try again later");
    } else if (perform.what().startsWith("un")) {
      compensated.add(step);
    } else if (compensated.contains(step)
        || done.contains(step)
        || perform.facts().find("refuse").orElse(perform.what()).equals(perform.what())) {
      return new Refused(perform.key(), input.string(Saga.LONGEST_REASON));
    } else {
      done.add(step);
    }
    return new Done(perform.key(), Facts.NONE);
  }

  /** An orchestrator's third compensation is refused, so that the operator has a saga to resume. */
  private boolean parksItsSaga(Perform compensation) {
    return compensation.key().client().startsWith("saga|") && ++compensations == 3;
  }

  /** Returns the steps that were retried after they had been done. */
  Set<String> retriedWhenDone() {
    return retriedWhenDone;
  }

  /** Checks whether an action of a saga is in effect: performed and not compensated. */
  void expect(RequestKey saga, String step, boolean expected, String outcome) {
    assertThat(isInEffect(saga, step))
        .as("'%s' is in effect in a saga that is %s", step, outcome)
        .isEqualTo(expected);
  }

  boolean isInEffect(RequestKey saga, String step) {
    return done.contains(saga + " " + step) && !compensated.contains(saga + " " + step);
  }
}
