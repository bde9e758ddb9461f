package dev.troupe.scenarios;

import dev.troupe.checkers.Checker;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.run.RandomFaults;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.Vocabulary;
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
import dev.troupe.scenarios.stage.RequestSchedule;
import dev.troupe.scenarios.store.Storing;
import dev.troupe.scenarios.twophase.Transferring;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** The registry of jobs, and of the names that a script can use with each. */
public final class JobRegistry {

  private static final List<Job> JOBS =
      List.of(
          Invoicing.job(),
          BlackFriday.job(),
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

  private JobRegistry() {}

  static Vocabulary vocabulary() {
    var kinds = new LinkedHashMap<String, Vocabulary.Words>();
    JOBS.forEach(job -> kinds.put(job.name(), words(job)));
    return new Vocabulary(kinds);
  }

  private static Vocabulary.Words words(Job job) {
    return new Vocabulary.Words(
        job.settings(),
        job.checkers().stream().map(Checker::name).toList(),
        List.copyOf(job.reached().keySet()),
        job.tracePoints(),
        List.copyOf(job.twins().keySet()),
        roles(job),
        faults(job));
  }

  private static List<String> faults(Job job) {
    var faults = new ArrayList<String>();
    if (job.settings().containsKey(RequestSchedule.TURNS)) {
      faults.add(Vocabulary.IDLE);
    }
    job.userCodeFaults().forEach(fault -> faults.add(fault.key()));
    return faults;
  }

  private static List<String> roles(Job job) {
    var roles = new ArrayList<String>();
    if (job.group().isPresent()) {
      roles.addAll(List.of("leader", "followers"));
    }
    roles.addAll(others(job));
    roles.add("all");
    if (!job.tracePoints().isEmpty()) {
      roles.add("there");
    }
    return roles;
  }

  /** Returns the nodes besides {@code node-1} to {@code node-N}. */
  private static List<String> others(Job job) {
    return job.others().stream().map(NodeSpec::id).toList();
  }

  /** Returns the script with this seed's random faults added. */
  public static Script swarmed(Script script, long seed) {
    return RandomFaults.over(script, others(job(script)), seed);
  }

  /** Returns the job that the script's workload names. */
  public static Job job(Script script) {
    return job(script.workload().kind());
  }

  static Job job(String kind) {
    return JOBS.stream().filter(job -> job.name().equals(kind)).findFirst().orElseThrow();
  }
}
