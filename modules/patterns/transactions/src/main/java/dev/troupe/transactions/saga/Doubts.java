package dev.troupe.transactions.saga;

/**
 * Says which failures before the pivot decide nothing, so that their saga is parked instead of
 * compensated.
 *
 * <ul>
 *   <li>A step with a reversal whose outcome is unknown: reversing it may create money, and not
 *       reversing it may keep some.
 *   <li>A step that has used up the default number of attempts: nobody has chosen to give up. Flows
 *       without any reversal have always been compensated then, and still are, except in a loop.
 * </ul>
 */
record Doubts(Plan plan, int defaultAttempts) {

  /** Returns whether the step is called until its outcome is known, even if its saga turns back. */
  boolean needsOutcome(String step) {
    return plan.step(step).hasReversal() && !plan.step(step).waits();
  }

  /** Returns whether the step has failed, and only a retry or an operator can say what follows. */
  boolean isUndecided(Progress saga, StepProgress step) {
    if (step.status() != StepStatus.UNKNOWN || !step.lacksSuccess()) {
      return false;
    } else if (needsOutcome(step.name())) {
      return true;
    }
    return !saga.turned()
        && !saga.pastDeadline()
        && step.keyLives()
        && step.attempts() >= defaultAttempts
        && plan.step(step.name()).action().policy().maxAttempts() == defaultAttempts
        && (plan.hasReversal() || Rounds.isRepeated(saga.stepNames(), step.name()));
  }

  /** Returns whether a step has failed in a way that turns the saga back, if before the pivot. */
  boolean hasDecidingFailure(Progress saga) {
    return saga.steps().stream().anyMatch(it -> it.failed() && !isUndecided(saga, it));
  }
}
