package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Intervention.Reply;
import dev.troupe.transactions.saga.Intervention.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The signals that wait for their saga's next round, in the order of their arrival. They are
 * neither stored nor answered until then, because there may be no next round that sees them. After
 * a crash their callers send them again.
 */
final class HeldSignals {
  private static final int MAX_PER_SAGA = 32;

  private record Held(Intervention.Signal signal, Consumer<Reply> caller, Instant until) {
    boolean isResentBy(Held later) {
      return signal.heldFor(Duration.ZERO).equals(later.signal.heldFor(Duration.ZERO));
    }
  }

  private final SagaState state;
  private final Map<RequestKey, List<Held>> bySaga = new LinkedHashMap<>();
  private final EqualSignals equal = new EqualSignals();

  HeldSignals(SagaState state) {
    this.state = state;
  }

  /** Queues a signal for {@link #retry}. One that is resent keeps its place. */
  void receive(Intervention.Signal signal, Consumer<Reply> caller, Output out) {
    var received = new Held(signal, caller, out.now().plusMillis(signal.holdMillis()));
    var queue = new ArrayList<>(bySaga.getOrDefault(signal.id(), List.of()));
    queue.replaceAll(it -> it.isResentBy(received) ? received : it);
    if (!queue.contains(received)) {
      queue.add(received);
    }
    bySaga.put(signal.id(), List.copyOf(queue));
  }

  /** Answers each signal of a saga that can be decided now, or whose caller waits no longer. */
  void retry(RequestKey saga, Output out) {
    List<Held> queue = bySaga.remove(saga);
    if (queue == null) {
      return;
    }
    var signals = new Signals(state, out.now());
    // A signal must not count because a timer is late.
    out.persist(signals.passedDeadline(saga));
    out.persist(signals.passedTimeout(saga));
    var remaining = new ArrayList<Held>();
    for (Held it : queue) {
      var decision = signals.decide(it.signal().heldFor(Duration.between(out.now(), it.until())));
      if (it.until().isBefore(out.now())) {
        out.perform(new Action.Reply<>(it.caller(), new Reply(Verdict.TOO_EARLY)));
      } else if (decision.reply().verdict() == Verdict.TOO_EARLY
          && it.until().isAfter(out.now())
          && remaining.size() < MAX_PER_SAGA) {
        remaining.add(it);
      } else {
        if (decision.reply().verdict() == Verdict.ACCEPTED) {
          reportIfEqual(it.signal(), !decision.events().isEmpty(), out);
        }
        out.answer(it.caller(), decision);
      }
    }
    if (!remaining.isEmpty()) {
      bySaga.put(saga, List.copyOf(remaining));
    }
  }

  /**
   * @param counts false for a resend, and for a signal that was stored with its saga's start
   */
  private void reportIfEqual(Intervention.Signal signal, boolean counts, Output out) {
    Progress saga = state.table().find(signal.id()).orElseThrow();
    boolean isEqual = equal.add(saga, signal);
    if (isEqual && counts) {
      out.perform(new Action.LogEqualSignal(saga, signal.step()));
    }
  }

  void drop(RequestKey saga) {
    bySaga.remove(saga);
  }
}
