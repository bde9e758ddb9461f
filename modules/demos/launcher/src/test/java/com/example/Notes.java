package com.example;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.checkers.linear.LinearModels;
import dev.troupe.checkers.linear.Linearizability;
import dev.troupe.core.extension.Troupe;
import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.Replication;
import dev.troupe.replication.store.Level;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** One key in the leaderless store, on {@code troupe.conf}. One replica's reply is enough. */
public final class Notes implements Workload<Notes.Node> {
  record Node(ActorSystem<?> system, ReplicatedStore<Integer> store) {}

  record Settings(String node, String self, List<String> peers, String loud) {}

  @Override
  public String configResource() {
    return "store.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    var store = Replication.get(guardian.getSystem()).store("notes", Integer.class);
    return new Node(guardian.getSystem(), store.withLevel(Level.ONE));
  }

  @Override
  public void define(Plan<Node> plan) {
    var write =
        plan.operation("write", Integer.class, (node, it) -> node.store.update("key", old -> it));
    var read =
        plan.query(
            "read",
            Integer.class,
            node ->
                node.store
                    .get("key")
                    .thenApply(it -> it.values().stream().max(Integer::compare).orElse(null)));
    var settings = plan.query("settings", Settings.class, node -> completedFuture(settings(node)));
    plan.clients(client -> client.call(write, client.turn()));
    plan.clients(client -> client.call(read));
    plan.audit(settings);

    plan.expect(
        "linearizable",
        run -> {
          var register = new Linearizability(LinearModels.named("register").orElseThrow());
          run.check(register.check(run.history(write, read)));
        });
    plan.expect(
        "cut-off-node-writes",
        run -> {
          var links = run.events("link");
          Instant from = at(links.getFirst().atMicros()).plusSeconds(1);
          Instant until = at(links.getLast().atMicros()).minusSeconds(1);
          run.calls(write).stream()
              .filter(it -> it.node().equals("node-1"))
              .filter(it -> it.start().isAfter(from) && it.start().isBefore(until))
              .forEach(
                  it ->
                      run.check(
                          run.succeeded(write).contains(it)
                              && it.end().isBefore(until.plusMillis(900)),
                          "%s",
                          it));
        });
    plan.expect(
        "named-like-the-script",
        run -> {
          for (var it : run.audited(settings)) {
            String loud = it.node().equals("node-2") ? "ahoy" : "hello";
            run.check(
                it.result().equals(new Settings(it.node(), it.node(), run.nodes(), loud)),
                "%s",
                it);
          }
        });
  }

  private static Instant at(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  private static Settings settings(Node node) {
    var config = node.system.settings().config().getConfig("notes");
    return new Settings(
        Troupe.get(node.system).node().id().name(),
        config.getString("self"),
        config.getStringList("peers"),
        config.getString("loud"));
  }
}
