package dev.troupe.scenarios.paxos;

import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.consensus.paxos.PaxosSettings;
import dev.troupe.harness.recording.Recording;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.paxos.checkers.DuelsEnd;
import dev.troupe.scenarios.paxos.checkers.OneValuePerDecree;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Latencies;
import dev.troupe.scenarios.stage.RequestSchedule;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** The workload in which all nodes compete for the same Paxos decree. */
public final class Deciding {

  private static final String PAXOS = "troupe.paxos.";

  private Deciding() {}

  /** Every node proposes a value for each decree. */
  public static Job job() {
    return new Job("deciding", DecidingClients::new)
        .settings(RequestSchedule.SETTINGS)
        .hosting("decrees")
        .keepingMembers()
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .nodeSetting(PAXOS + "quorum.voters", nodes -> nodes)
        // A proposer gives up before the client's timeout of two seconds.
        .nodeSetting(PAXOS + "timeout", "1800ms")
        .nodeSetting(PAXOS + "exponential-max-wait-duration", "800ms")
        .twin(
            "paxos",
            "a rejected proposer retries immediately",
            Roles.standard().with("decrees", Roles.decrees(Deciding::impatient)))
        .checkedBy(new OneValuePerDecree(), new DuelsEnd())
        .reached("node-crashed", run -> run.later("crashed"))
        .reached(
            "duel-fought",
            run -> run.history().calls("propose").stream().filter(Deciding::overruled).count())
        .figures(Deciding::figures);
  }

  /** After a rejection or a short timeout, a proposer immediately tries a higher ballot. */
  private static PaxosSettings impatient(PaxosSettings read) {
    return new PaxosSettings(
        read.quorum(),
        read.patience(),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        read.maxDecrees(),
        read.maxWaiting(),
        read.snapshotEvery());
  }

  /** Returns whether another proposer's value was chosen. */
  private static boolean overruled(Call call) {
    return Values.ok(call)
        && !Values.result(call).value().path("value").equals(call.argument().path("value"));
  }

  private static Map<String, Number> figures(Recording run) {
    var proposals = run.history().calls("propose");
    var figures = new LinkedHashMap<String, Number>();
    figures.put("proposed", proposals.size());
    figures.put("answered", run.calls("propose", Type.OK));
    Latencies.of(proposals, "propose", figures);
    return figures;
  }
}
