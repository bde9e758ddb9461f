package dev.troupe.scenarios.gossip;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FaultRecorder;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.RequestSchedule;
import dev.troupe.scenarios.stage.Rounds;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes nodes update their metadata, and observes the views. Starts when all nodes see each other,
 * and at the end polls the running nodes until they agree again.
 *
 * <p>In the history, process 0 records the faults, 1 to N the changes that each node sees, the next
 * N the queries of each node, and the next N the updates of each node.
 */
final class GossipingClients implements Clients {

  private static final Question LOOK = Question.get("gossip", "/gossip");

  /** A restarted liar gets its update after this delay, because it has to rejoin first. */
  private static final Duration LATER = Duration.ofMillis(250);

  private final ClientContext context;
  private final FaultRecorder faults;
  private final RequestSchedule turns;
  private final List<String> nodes;
  private final int seers;
  private final Rounds rounds;
  private final int tellers;
  private final int first;
  private final Set<String> telling = new TreeSet<>();
  private boolean liarWasDown;

  GossipingClients(ClientContext context) {
    this.context = context;
    this.faults = context.faults();
    this.turns = new RequestSchedule(context.world(), context.workload(), this::tell);
    var all = context.world().nodes();
    this.nodes = all.stream().filter(node -> !node.equals(Gossiping.LIAR)).toList();
    this.first = Math.floorMod(context.seed(), nodes.size());
    this.seers = context.processes(nodes.size());
    this.rounds =
        new Rounds(context, Rounds.of(nodes, LOOK), "view", MemberViews::view)
            .until(said -> MemberViews.agree(said.values(), all.size()));
    this.tellers = context.processes(nodes.size());
    faults.listen(this::see);
  }

  private static Question describe(String property, String value) {
    var body = object();
    body.putObject("properties").put(property, value);
    return Question.put("describe", "/gossip/profile", body);
  }

  @Override
  public boolean ready() {
    return rounds.ready();
  }

  @Override
  public void begin() {
    rounds.begin();
    if (context.world().nodes().contains(Gossiping.LIAR)) {
      haveItLie();
    }
    turns.begin();
  }

  private void haveItLie() {
    context.ask(Gossiping.LIAR, describe("lies", "from-now-on"), reply -> {});
  }

  /** Round-robin, so that an update made during a partition is not overwritten soon. */
  private void tell(int turn, boolean asks) {
    String node = nodes.get((first + turn) % nodes.size());
    if (!asks || faults.isDown(node) || !telling.add(node)) {
      return;
    }
    int process = tellers + nodes.indexOf(node);
    var history = context.history();
    var rumour = object().put("node", node).put("at", faults.now());
    history.invoke(process, "rumour", rumour.put(MemberViews.RUMOUR, turn));
    context.ask(
        node,
        describe(MemberViews.RUMOUR, String.valueOf(turn)),
        reply -> {
          telling.remove(node);
          if (rounds.settled()) {
            return;
          }
          if (reply.found().isPresent()) {
            history.ok(process);
          } else {
            history.unknown(process, reply.reason());
          }
        });
  }

  private void see(TraceEvent event) {
    switch (event.what()) {
      case "member-changed" -> byMember(event, "changed", MemberViews.changed(event));
      case "gossip-traffic" -> byMember(event, "traffic", traffic(event));
      default -> {
        if (liarWasDown && !faults.isDown(Gossiping.LIAR)) {
          context.world().after(LATER, this::haveItLie);
        }
        liarWasDown = faults.isDown(Gossiping.LIAR);
      }
    }
  }

  private static ObjectNode traffic(TraceEvent event) {
    return object().put("millis", event.number("millis")).put("bytes", event.number("bytes"));
  }

  /** Ignores the liar's events, which are not evidence. */
  private void byMember(TraceEvent event, String function, ObjectNode what) {
    if (nodes.contains(event.node())) {
      what.setAll(faults.about(event));
      faults.note(seers + nodes.indexOf(event.node()), function, what);
    }
  }

  @Override
  public void finish() {
    turns.end();
    awaitAnswers();
  }

  /** Waits for the updates in flight, which may not be visible yet. */
  private void awaitAnswers() {
    if (telling.isEmpty()) {
      rounds.finish();
    } else {
      context.world().after(Duration.ofMillis(20), this::awaitAnswers);
    }
  }

  @Override
  public boolean settled() {
    return rounds.settled();
  }

  @Override
  public void giveUp() {
    rounds.giveUp();
  }
}
