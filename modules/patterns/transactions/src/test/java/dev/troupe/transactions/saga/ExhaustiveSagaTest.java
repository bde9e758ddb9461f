package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.typedsaga.FlowStep;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the real {@link SagaMachine} through every order of events, for small flows that cover each
 * kind of step. The bound is the number of faults in a run: see {@link World.Cost}.
 *
 * <p>A fault is a rejection, a failure, a lost message, an abandoned call or a result that cannot
 * be stored. So is a timer that overtakes a message, a deadline that passes, a crash or a move of
 * the shard, a resent signal, a cancellation, and an operator who stops or abandons the saga.
 *
 * <p>Each request has two attempts. The quick tests allow two faults, and the long ones three
 * ({@code -Dtroupe.faults}). In each state, the saga's status is compared with a provider's ledger,
 * and with the replies that its callers have got:
 *
 * <ul>
 *   <li>Each effect stands once if the saga is completed, and the current round sums to zero if it
 *       is compensated.
 *   <li>A rejection, a person, a time or a limit that the user has set precedes every compensation.
 *   <li>Every accepted signal is booked, refunded or a dead letter.
 *   <li>No step is called more often than its attempts and the limit of crashes allow.
 * </ul>
 *
 * <p>Every state must lead to a final one without a further fault, and nothing may repeat without
 * time passing. A violation is printed with a shortest history. The receivers, including {@code
 * CallTracker}, are substitutes, and storage is not involved; the sweeps cover those.
 */
class ExhaustiveSagaTest {
  private static final Signal<Long> PAID = new Signal<>("paid", Long.class);
  private static final RetryPolicy TWICE =
      RetryPolicy.DEFAULT.withMaxAttempts(WorldEnvironment.ATTEMPTS);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration DAY = Duration.ofDays(1);

  @ParameterizedTest
  @MethodSource("flows")
  void everyRunWithTwoFaultsKeepsThePromises(CheckedFlow flow) {
    check(flow, 2);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("flows")
  void everyRunWithMoreFaultsKeepsThePromises(CheckedFlow flow) {
    check(flow, Integer.getInteger("troupe.faults", 3));
  }

  private static void check(CheckedFlow flow, int faults) {
    var space = new StateSpace(flow, faults);

    System.out.printf("%s, up to %d faults: %d states%n", flow, faults, space.size());
    assertThat(space.statuses())
        .contains(
            SagaStatus.COMPLETED, SagaStatus.COMPENSATED, SagaStatus.PARKED, SagaStatus.ABANDONED);
  }

  static Stream<CheckedFlow> flows() {
    return Stream.of(flowsWithLimits(), flowsWithReversals(), flowsWithConditionalWaits())
        .flatMap(it -> it);
  }

  private static Stream<CheckedFlow> flowsWithReversals() {
    return Stream.of(
        flow(
            "reversal",
            List.of("debit", "ship"),
            it -> {
              reversed(it.deadline(DAY), "debit");
              function(it, "ship").asPivot();
            }),
        flow(
                "both-kinds-in-parallel",
                List.of("flight", "hotel"),
                it -> it.together(reversed(it, "flight"), compensated(it, "hotel")))
            .withDefaultAttempts(),
        withSignals(
                "reversed-wait",
                1,
                Optional.of(CheckedFlow.DUE),
                List.of("book"),
                it -> {
                  refunded(it.awaitUntil(PAID, any -> CheckedFlow.DUE));
                  reversed(it, "book");
                })
            .withDefaultAttempts(),
        withSignals(
            "wait-without-reversal",
            2,
            Optional.empty(),
            List.of("book"),
            it -> {
              it.await(PAID, DAY);
              reversed(it, "book");
            }),
        withSignals(
                "reversed-loop",
                2,
                Optional.empty(),
                List.of("book", "book#2"),
                it -> {
                  var paid = refunded(it.awaitOptional(PAID, DAY));
                  reversed(it, "book");
                  it.repeatFrom(paid, any -> true);
                })
            .withDefaultAttempts());
  }

  private static Stream<CheckedFlow> flowsWithConditionalWaits() {
    return Stream.of(
        withSignals(
            "skipped-wait",
            1,
            Optional.empty(),
            List.of("book"),
            it -> {
              it.await(PAID, DAY).onlyIf(any -> false);
              compensated(it, "book");
            }),
        withSignals(
                "loop-with-skipped-wait",
                2,
                Optional.empty(),
                List.of("book", "book#2"),
                it -> {
                  var paid = it.awaitOptional(PAID, DAY).onlyIf(context -> context.round() == 2);
                  compensated(it, "book");
                  it.repeatFrom(paid, any -> true);
                })
            .withDefaultAttempts());
  }

  private static Stream<CheckedFlow> flowsWithLimits() {
    return Stream.of(
        flow(
            "functions",
            List.of("debit", "ship", "mail"),
            it -> {
              compensated(it.deadline(DAY), "debit");
              function(it, "ship").asPivot();
              function(it, "mail");
            }),
        flow(
            "participants",
            List.of("reserve", "confirm"),
            it -> {
              reserve(it, "participant");
              confirm(it, "participant");
            }),
        flow("service", List.of("reserve"), it -> reserve(it, "service")),
        flow("service-as-pivot", List.of("confirm"), it -> confirm(it, "service")),
        flow(
            "parallel",
            List.of("flight", "hotel"),
            it -> it.together(compensated(it, "flight"), compensated(it, "hotel"))),
        flow(
            "list",
            List.of("line[0]", "line[1]"),
            it -> compensated(it, "line").forEach(Integer.class, any -> List.of())),
        flow(
            "condition-and-sleep",
            List.of("debit"),
            it -> {
              compensated(it, "insure").onlyIf(any -> false);
              compensated(it, "debit");
              it.sleep("pause", DAY);
            }),
        withSignals(
            "wait",
            1,
            Optional.of(CheckedFlow.DUE),
            List.of("book"),
            it -> {
              it.awaitUntil(PAID, any -> CheckedFlow.DUE);
              compensated(it, "book");
            }),
        withSignals(
            "optional-wait",
            1,
            Optional.of(CheckedFlow.DUE),
            List.of("book"),
            it -> {
              it.awaitOptional(PAID, DAY);
              compensated(it, "book");
            }),
        withSignals(
            "wait-after-pivot",
            1,
            Optional.empty(),
            List.of("send", "book"),
            it -> {
              function(it, "send").asPivot();
              it.awaitUntil(PAID, any -> CheckedFlow.DUE);
              function(it, "book");
            }),
        withSignals(
            "loop",
            3,
            Optional.empty(),
            List.of("book", "book#2"),
            it -> {
              var paid = it.awaitOptional(PAID, DAY);
              compensated(it, "book");
              it.repeatFrom(paid, any -> true);
            }),
        withSignals(
            "loop-after-pivot",
            2,
            Optional.empty(),
            List.of("ship", "book", "book#2"),
            it -> {
              function(it, "ship").asPivot();
              var paid = it.await(PAID, DAY);
              function(it, "book");
              it.repeatFrom(paid, any -> true);
            }));
  }

  private static CheckedFlow flow(
      String name, List<String> effects, Consumer<SagaFlow<String>> steps) {
    return withSignals(name, 0, Optional.empty(), effects, steps);
  }

  /** The functions of the flow are never called: {@link WorldReceivers} stands for them. */
  private static CheckedFlow withSignals(
      String name,
      int signals,
      Optional<Instant> due,
      List<String> effects,
      Consumer<SagaFlow<String>> steps) {
    var flow = new SagaFlow<>(name, 1, String.class);
    steps.accept(flow);
    return new CheckedFlow(flow.build(), effects, signals, due, false);
  }

  private static FlowStep<String, Integer> function(SagaFlow<String> flow, String name) {
    return flow.step(name, Integer.class, it -> 1).retried(TWICE, TIMEOUT);
  }

  private static FlowStep<String, Integer> compensated(SagaFlow<String> flow, String name) {
    return function(flow, name).compensatedBy((it, result) -> {});
  }

  private static FlowStep<String, Integer> reversed(SagaFlow<String> flow, String name) {
    return function(flow, name).reversedBy((it, result) -> {}).compensationRetried(TWICE, TIMEOUT);
  }

  private static FlowStep<String, Long> refunded(FlowStep<String, Long> wait) {
    return wait.reversedBy((it, payment) -> {}).compensationRetried(TWICE, TIMEOUT);
  }

  private static void reserve(SagaFlow<String> flow, String receiver) {
    flow.deadline(DAY)
        .step(
            Step.of(receiver, "reserve")
                .retried(TWICE, TIMEOUT)
                .undoneBy("release", Known::data, TWICE, TIMEOUT));
  }

  private static void confirm(SagaFlow<String> flow, String receiver) {
    flow.step(Step.of(receiver, "confirm").retried(TWICE, TIMEOUT)).asPivot();
  }
}
