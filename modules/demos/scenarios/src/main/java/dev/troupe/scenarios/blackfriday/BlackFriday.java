package dev.troupe.scenarios.blackfriday;

import dev.troupe.demos.blackfriday.BlackFridayApplication;
import dev.troupe.demos.blackfriday.Providers;
import dev.troupe.harness.recording.Marks;
import dev.troupe.node.Roles;
import dev.troupe.node.StoreRole;
import dev.troupe.scenarios.blackfriday.checkers.EveryReplicaHasTheCart;
import dev.troupe.scenarios.blackfriday.checkers.GossipTracksTheNode;
import dev.troupe.scenarios.blackfriday.checkers.HeartbeatsResume;
import dev.troupe.scenarios.blackfriday.checkers.PaymentsMatchOrders;
import dev.troupe.scenarios.blackfriday.checkers.PhiDetectsTheCrash;
import dev.troupe.scenarios.blackfriday.checkers.SagasFailOver;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.store.StoreWithoutHints;
import java.util.List;

/** Defines the workload. Its settings only name the nodes and choose the cluster journal. */
public final class BlackFriday {

  /** The routine of several orders per second would hide the events of a failure. */
  private static final Marks MARKS =
      Marks.GENERAL
          .line("an order ends", "saga-ended")
          .unlisted("saga-started", "step-decided", "step-done", "step-refused")
          .unlisted("saga-compensating", "compensation-decided", "compensation-done")
          .unlisted("reserved", "charged", "shipped", "refunded", "released")
          .unlisted("homes-settled", "emergent-leader");

  private BlackFriday() {}

  public static Job job() {
    return new Job("black-friday", Customers::new)
        .settings(FixedRateClients.SETTINGS)
        .inCluster()
        .fewest(3)
        .hosting("store", BlackFridayApplication.ROLE)
        .sharing(Providers.SCHEMA)
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .nodeSetting("troupe.gossip.contacts", nodes -> nodes)
        .nodeSetting("troupe.store.nodes", nodes -> nodes)
        .nodeSetting("troupe.cluster-journal.nodes", nodes -> nodes)
        .nodeSetting("pekko.persistence.journal.plugin", "troupe.cluster-journal")
        .nodeSetting("pekko.persistence.snapshot-store.plugin", "troupe.cluster-snapshot-store")
        .twin(
            "hints",
            "no hints are stored for a replica that missed a write",
            Roles.standard().with("store", new StoreRole(StoreWithoutHints::create)))
        .checkedBy(
            new HeartbeatsResume(),
            new PhiDetectsTheCrash(),
            new GossipTracksTheNode(),
            new EveryReplicaHasTheCart(),
            new SagasFailOver(),
            new PaymentsMatchOrders())
        .reached("hints-replayed", run -> run.later("hints-replayed"))
        .reached("sagas-recovered", run -> run.later("sagas-recovered"))
        .reached("charge-refunded", run -> run.later("refunded"))
        .tracePoints(
            "charged",
            "reserved",
            "shipped",
            "refunded",
            "level-changed",
            "member-failed",
            "hints-stored",
            "hints-replayed",
            "sagas-recovered")
        .nodeSetting("troupe.node.trace-measurements", List.of("heartbeat-received"))
        .marks(MARKS)
        .story(Story::of);
  }
}
