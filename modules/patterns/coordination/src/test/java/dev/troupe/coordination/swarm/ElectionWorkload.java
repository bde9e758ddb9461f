package dev.troupe.coordination.swarm;

import dev.troupe.coordination.lock.Exclusive;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.registry.Election;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** All nodes campaign. At most one leader works at a time, and each has a higher token. */
final class ElectionWorkload implements Workload {

  private static final String ELECTION = "boss";

  private record Term(String node, Exclusive.Held held) {}

  private record Fail() {}

  static final class LeaderFailure extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final Cluster cluster;
  private final Simulation sim;
  private final RandomGenerator random;
  private final boolean leadersFail;
  private final Map<Term, ActorRef<Fail>> working = new LinkedHashMap<>();
  private final Map<String, Optional<Lock.Holder>> observed = new TreeMap<>();
  private long highestToken;
  private boolean tokensRise = true;

  ElectionWorkload(Cluster cluster) {
    this.cluster = cluster;
    sim = cluster.simulation();
    random = cluster.swarm().random("election");
    leadersFail = cluster.swarm().enabled("failing-leaders");
    cluster.deploy(
        Cluster.NODES,
        host ->
            Election.campaign(
                host.coordination(),
                ELECTION,
                host.name(),
                held -> host.code().call(() -> lead(new Term(host.name(), held)))));
    cluster.deploy(
        List.of("n1", Cluster.CLIENT),
        host ->
            Election.observe(
                host.coordination(), ELECTION, leader -> observed.put(host.name(), leader)));
    sim.always("at most one holder works at a time", () -> leaders().size() <= 1);
    sim.always("each holder has a higher token than all before", () -> tokensRise);
  }

  private Behavior<Fail> lead(Term term) {
    return Behaviors.setup(
        context -> {
          if (term.held().lease().isValid()) {
            tokensRise &= term.held().token() > highestToken;
            if (highestToken > 0) {
              sim.reached("leader-changed");
            }
            highestToken = term.held().token();
          }
          working.put(term, context.getSelf());
          return Behaviors.receive(Fail.class)
              .onAnyMessage(
                  fail -> {
                    working.remove(term);
                    throw new LeaderFailure();
                  })
              .onSignal(
                  PostStop.class,
                  stopped -> {
                    working.remove(term);
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private List<Term> leaders() {
    return working.keySet().stream()
        .filter(term -> sim.node(term.node()).isUp() && term.held().lease().isValid())
        .toList();
  }

  @Override
  public void step() {
    if (leadersFail && random.nextInt(8) == 0) {
      leaders().forEach(this::fail);
    }
  }

  private void fail(Term term) {
    ActorRef<Fail> leader = working.get(term);
    cluster.on(term.node(), host -> leader.tell(new Fail()));
  }

  @Override
  public void verify(Duration timeout) {
    sim.eventually(timeout, "a candidate leads", () -> leaders().size() == 1);
    long token = highestToken;
    fail(leaders().getFirst());
    sim.eventually(
        timeout,
        "a failed leader is replaced, and observers report its successor",
        () ->
            highestToken > token
                && observed.values().stream()
                    .allMatch(
                        leader -> leader.map(it -> it.token() == highestToken).orElse(false)));
  }
}
