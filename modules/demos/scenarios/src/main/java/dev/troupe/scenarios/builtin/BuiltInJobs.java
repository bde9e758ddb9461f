package dev.troupe.scenarios.builtin;

import dev.troupe.scenarios.blackfriday.BlackFriday;
import dev.troupe.scenarios.clocks.Dating;
import dev.troupe.scenarios.clustering.Clustering;
import dev.troupe.scenarios.coordination.Coordinating;
import dev.troupe.scenarios.election.Mailing;
import dev.troupe.scenarios.fencing.Invoicing;
import dev.troupe.scenarios.gossip.Gossiping;
import dev.troupe.scenarios.heartbeat.Watching;
import dev.troupe.scenarios.journal.Noting;
import dev.troupe.scenarios.paxos.Deciding;
import dev.troupe.scenarios.raft.Registering;
import dev.troupe.scenarios.resilience.Calling;
import dev.troupe.scenarios.resilience.Spreading;
import dev.troupe.scenarios.sagas.Ordering;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.JobProvider;
import dev.troupe.scenarios.store.Storing;
import dev.troupe.scenarios.twophase.Transferring;
import java.util.List;

/** Troupe's own workloads. Error messages list them in this order. */
public final class BuiltInJobs implements JobProvider {
  @Override
  public List<Job> jobs() {
    return List.of(
        Invoicing.job(),
        BlackFriday.shopping(),
        BlackFriday.withShortTimeouts(),
        Watching.job(),
        Gossiping.honest(),
        Gossiping.poisoned(),
        Storing.notes(),
        Storing.carts(),
        Storing.drifting(),
        Storing.comparing(),
        Storing.roaming(),
        Storing.growing(),
        Storing.churning(),
        Storing.visiting(),
        Ordering.job(),
        Ordering.reporting(),
        Ordering.choreographed(),
        Ordering.moving(),
        Registering.job(),
        Deciding.job(),
        Mailing.job(),
        Transferring.job(),
        Coordinating.locking(),
        Coordinating.counting(),
        Coordinating.following(),
        Coordinating.working(),
        Coordinating.limiting(),
        Coordinating.leading(),
        Clustering.clustering(),
        Clustering.leasing(),
        Clustering.sharding(),
        Clustering.filling(),
        Dating.talking(),
        Dating.signing(),
        Noting.job(),
        Noting.telling(),
        Calling.calling(),
        Calling.depending(),
        Calling.overloading(),
        Spreading.balancing(),
        Spreading.gathering());
  }
}
