package com.example.market;

import dev.troupe.simulation.junit.SimulationTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(SilentLog.class)
@Tag("sweep")
class MarketSwarmTest {
  @SimulationTest(
      seeds = 6,
      mustReach = {
        "saga",
        "perform",
        "enqueue",
        "submit",
        "withLock",
        "update",
        "store update",
        "unknown outcome"
      })
  void promisesOfTheManualHold(long seed) {
    Run.check(Choices.of(seed));
  }

  @SimulationTest(
      seeds = 5,
      also = {978080, 981100},
      mustReach = {
        "a release after a reverted one",
        "a release after an abandoned rollback",
        "a retry after ten days"
      })
  void promisesHoldThroughDeploysAndRollbacks(long seed) {
    Run.check(Choices.deploys(seed));
  }

  @SimulationTest(seeds = 3)
  void promisesHoldWhileWorkFails(long seed) {
    Run.check(Choices.failingWork(seed));
  }

  @SimulationTest(seeds = 1)
  void stepsAndJobsCallOtherExtensionsOnceThroughALongOutage(long seed) {
    Run.check(Choices.shipments(seed));
  }

  @SimulationTest(
      seeds = 4,
      also = {14, 16})
  void healthyNodesStayUpThroughRepairs(long seed) {
    Run.check(Choices.repairs(seed));
  }

  @SimulationTest(seeds = 3)
  void promisesHoldAfterARestore(long seed) {
    Run.check(Choices.restores(seed));
  }

  @SimulationTest(seeds = 3, mustReach = "an approval after 29 days")
  void thirtyDayApprovalCompletesOnceThroughDeploys(long seed) {
    Run.check(Choices.approvals(seed));
  }

  @SimulationTest(
      seeds = 6,
      also = {977203, 977286},
      mustReach = {
        "a success after its compensation",
        "a cancellation during a call",
        "a payment past its deadline",
        "a queue at the provider",
        "a refused retry of a paid step",
        "a pivot settled as done",
        "a pivot settled as undone"
      })
  void ledgerOfASlowProviderAgreesWithEverySaga(long seed) {
    Run.check(Choices.payments(seed));
  }

  @SimulationTest(
      seeds = 5,
      mustReach = {
        "a forgotten version number",
        "the status stops a deploy",
        "a refund of earlier lines",
        "a second renewal"
      })
  void basketsAndSubscriptionsAgreeWithTheLedgerThroughVersions(long seed) {
    Run.check(Choices.flowVersions(seed));
  }
}
