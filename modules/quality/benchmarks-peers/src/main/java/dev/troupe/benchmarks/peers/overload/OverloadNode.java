package dev.troupe.benchmarks.peers.overload;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.Wait;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.benchmarks.peers.contest.Clients;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.core.extension.Troupe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** One node of an application with {@code troupe.conf}, and its share of the load. */
public final class OverloadNode {

  private static final String JOURNAL = "cluster-journal-0";
  private static final String COORDINATION = "coordination";
  private static final Duration STATUS_TIMEOUT = Duration.ofMinutes(1);

  private OverloadNode() {}

  /** The argument is the application's settings, with {@code benchmark.workload}. */
  public static void main(String[] arguments) {
    var system = ApplicationJvm.system(arguments[0]);
    String workload = system.settings().config().getString("benchmark.workload");
    var request = Requests.start(workload, system);
    var openLoop = new OpenLoop(request);
    // The first group has the load.
    List<String> groups =
        switch (workload) {
          case "state-machines" -> List.of(Requests.MACHINE, JOURNAL, COORDINATION);
          case "jobs", "keys" -> List.of(COORDINATION, JOURNAL);
          default -> List.of(JOURNAL, COORDINATION);
        };
    ChildJvm.serve(
        words ->
            switch (words[0]) {
              case "open" ->
                  openLoop.run(
                      Double.parseDouble(words[1]), Duration.ofMillis(Long.parseLong(words[2])));
              case "elections" -> laterTerms(system, groups);
              case "leads" -> {
                var status = status(system, groups.getFirst());
                yield status.leader().equals(Optional.of(status.node())) ? 1 : 0;
              }
              default ->
                  Clients.serve(
                      words,
                      () -> {
                        request.get().toCompletableFuture().get();
                        return true;
                      });
            });
  }

  /** Counts the terms after each group's first. */
  private static long laterTerms(ActorSystem<?> system, List<String> groups) throws Exception {
    long terms = 0;
    for (String group : groups) {
      terms += Math.max(0, status(system, group).term() - 1);
    }
    return terms;
  }

  private static ReplicatedLog.Status status(ActorSystem<?> system, String group) throws Exception {
    var node = Troupe.get(system).node();
    var members = node.discovery().peers(ReplicatedLog.key(group));
    var member = Wait.forValue("this node runs the group " + group, () -> members.find(node.id()));
    CompletionStage<ReplicatedLog.Reply> reply =
        AskPattern.ask(
            member, to -> new ReplicatedLog.GetStatus(0, to), STATUS_TIMEOUT, system.scheduler());
    return (ReplicatedLog.Status) reply.toCompletableFuture().get();
  }
}
