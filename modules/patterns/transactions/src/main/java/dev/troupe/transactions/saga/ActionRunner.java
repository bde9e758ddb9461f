package dev.troupe.transactions.saga;

import dev.troupe.core.actor.PerSystem;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Performs the {@link Output} of a shard's machine, once its events are durable. It decides
 * nothing.
 */
final class ActionRunner {
  /**
   * Equal signals may be intended and frequent, so a node warns once for each wait of a definition.
   */
  private static final PerSystem<Set<String>> WAITS_WITH_EQUAL_SIGNALS =
      new PerSystem<>(it -> new ConcurrentSkipListSet<>());

  private final SagaShard.Spec spec;
  private final Consumer<Input> shard;
  private final TimerScheduler<SagaShard.Message> timers;
  private final Delivery delivery;
  private final SagaTrace trace;
  private final Waiters waiters;
  private final Set<String> waitsWithEqualSignals;
  private Runnable drained = () -> {};
  private int deadLetters = -1;

  ActionRunner(
      SagaShard.Spec spec,
      ActorContext<SagaShard.Message> context,
      TimerScheduler<SagaShard.Message> timers,
      Waiters waiters) {
    var self = context.getSelf();
    this.spec = spec;
    this.shard = it -> self.tell(new SagaShard.Handle(it));
    this.timers = timers;
    this.trace = new SagaTrace(spec.node().trace());
    this.waiters = waiters;
    this.waitsWithEqualSignals = WAITS_WITH_EQUAL_SIGNALS.in(context.getSystem());
    var external = new ExternalDelivery(context.getSystem(), spec, replyAddress(context));
    this.delivery =
        spec.host().<Delivery>map(it -> new HostedDelivery(it, external, shard)).orElse(external);
  }

  /** The three kinds of replies share one address. */
  private static ActorRef<Participant.Reply> replyAddress(ActorContext<SagaShard.Message> context) {
    context.messageAdapter(
        Setback.Of.class,
        it -> new SagaShard.Handle(new Input.Outcome(it.request(), it.setback().outcome())));
    context.messageAdapter(
        ServiceReply.class,
        it ->
            new SagaShard.Handle(
                new Input.Outcome(
                    it.request(),
                    it.outcome(),
                    key -> it.replyTo().tell(new ServiceReply.Confirmed(key)))));
    return context.messageAdapter(
        Participant.Reply.class,
        it -> new SagaShard.Handle(new Input.Outcome(it.key(), CallOutcome.of(it))));
  }

  void run(SagaState state, Output output) {
    output.events().forEach(it -> announce(state, it));
    output.actions().forEach(this::perform);
    measure(state);
  }

  void perform(Action action) {
    switch (action) {
      case Action.Send it -> delivery.send(it.receiver(), it.invocation());
      case Action.Withdraw it -> delivery.withdraw(it.request());
      case Action.StartTimer it ->
          timers.startSingleTimer(
              it.timer().number(), new SagaShard.Handle(new Input.Elapsed(it.timer())), it.delay());
      case Action.CancelTimer it -> timers.cancel(it.timer().number());
      case Action.Reply<?> it -> it.send();
      case Action.Enqueue it -> shard.accept(it.input());
      case Action.Log it -> log(it.saga(), it.setback());
      case Action.LogEqualSignal it -> logEqualSignal(it.saga(), it.step());
      case Action.Drained it -> drained.run();
    }
  }

  void whenDrained(Runnable then) {
    drained = then;
  }

  private void announce(SagaState state, Saga.Event event) {
    trace.report(event);
    if (event instanceof Saga.SagaParked
        || event instanceof Saga.SagaAbandoned
        || event instanceof Saga.SagaEnded) {
      waiters.notifyOf(state.table(), event.saga());
    } else if (event instanceof Saga.StepDone done
        && state
            .table()
            .find(done.saga())
            .filter(it -> it.turned() && it.pendingSuccesses().contains(done.step()))
            .isPresent()) {
      trace.succeededLate(done);
    }
  }

  private void log(Progress saga, Setback setback) {
    if (setback.needsDeploy()) {
      trace.waiting(saga, setback.reason());
    } else if (setback.kind() == Setback.Kind.FAILED) {
      spec.host()
          .ifPresent(
              it -> it.failures().attemptFailed(saga.id(), new TimeoutException(setback.reason())));
    }
  }

  private void logEqualSignal(Progress saga, String wait) {
    if (waitsWithEqualSignals.add(saga.definition() + " " + wait)) {
      trace.equalSignal(saga, wait.substring(LocalStep.SIGNAL.length()));
    }
  }

  void measure(SagaState state) {
    if (deadLetters != state.table().setbacks().deadLetters()) {
      deadLetters = state.table().setbacks().deadLetters();
      spec.host().ifPresent(it -> it.deadLetters(spec.shard(), deadLetters));
    }
  }
}
