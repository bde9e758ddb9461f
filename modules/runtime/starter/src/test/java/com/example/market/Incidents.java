package com.example.market;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import com.example.market.Downstream.Poison;
import com.example.market.Downstream.Site;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.EnvironmentFault;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.SimulationBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.DeathPactException;

/** The stages in which something happens to the market. */
record Incidents(Run run) {

  Map<Feature, Runnable> stages() {
    return Map.of(
        Feature.CALM,
        () -> run.sim.runFor(ofSeconds(15)),
        Feature.DOWNSTREAM_OUTAGE,
        this::downstreamOutage,
        Feature.POISON_ITEMS,
        this::poisonItems,
        Feature.FULL_QUEUE,
        this::fullQueue,
        Feature.UNEVEN_REPAIR,
        this::unevenRepair,
        Feature.ENVIRONMENT_FAULTS,
        this::environmentFaults);
  }

  /**
   * Heartbeats go on during the long faults, so those last only as long as the longest timeouts.
   */
  void prepare(SimulationBuilder builder) {
    if (run.has(Feature.NO_EXITS)) {
      var withoutRegion = new HashSet<String>();
      builder.onEvent(
          event -> {
            if (event.what().equals("no-region")) {
              withoutRegion.add(event.node());
            }
          });
      builder.onExit(
          (node, reason) -> {
            // Pekko has then stopped a region permanently, and only a restart helps.
            boolean hasLostCoordinatorsLease =
                run.isIn(Feature.UNEVEN_REPAIR) && withoutRegion.remove(node.id().name());
            if (!hasLostCoordinatorsLease) {
              run.broken(Promise.HEALTHY_NODES_STAY_UP, node.toString(), reason);
            }
          });
    }
    if (run.has(Feature.ENVIRONMENT_FAULTS)) {
      builder
          .allowFailure(IOException.class)
          .allowFailure(DeathPactException.class); // A node exits if its disk fails.
    }
    builder
        .idlePeriod(ofMinutes(2))
        .longAbsence(ofMinutes(2))
        .settingsChanges("troupe.coordination.lease-ttl = 15s", "troupe.outbox.max-in-flight = 2");
  }

  /** Each direction of each link returns on its own, within the times that the manual tolerates. */
  private void unevenRepair() {
    // The split brain resolver downs all nodes after a longer outage.
    boolean hasProfile = run.has(Feature.FAST_FAILOVER) || run.has(Feature.SLOW_FAILOVER);
    Duration outage = run.swarm.between("outage", ofMillis(500), ofSeconds(hasProfile ? 150 : 10));
    // After a shorter outage, a late node cannot be told from one that has failed.
    boolean isBrief = run.has(Feature.FAST_FAILOVER) && outage.compareTo(ofSeconds(2)) < 0;
    int spreadMillis = isBrief ? 200 : 5000;
    var random = run.swarm.random("repairs");
    for (var from : run.sim.nodes()) {
      for (var to : run.sim.nodes()) {
        if (from != to) {
          var cut = run.sim.network().cut(from.id(), to.id());
          run.sim.after(outage.plusMillis(random.nextInt(spreadMillis)), cut::heal);
        }
      }
    }
    run.sim.runFor(outage.plusMillis(spreadMillis));
    if (run.sim.timesReached("lease-lost") > 0) {
      run.sim.runFor(ofSeconds(20)); // until a coordinator without its lease has stopped
    }
  }

  private void downstreamOutage() {
    Duration length =
        run.has(Feature.DAY_LONG_OUTAGE)
            ? ofDays(1)
            : run.swarm
                .between("outage", ofSeconds(1), ofMinutes(10))
                .plusMinutes(run.has(Feature.SHIPMENTS) ? 11 : 0);
    Duration withTraffic = Collections.min(List.of(length, ofMinutes(1)));
    run.downstream.isDown = true;
    if (run.has(Feature.SHIPMENTS)) { // Each of its requests is retried until the end.
      withTraffic = run.swarm.between("traffic in the outage", ofSeconds(1), ofSeconds(30));
      run.traffic.round();
    }
    run.sim.runFor(withTraffic);
    if (run.has(Feature.CRASH_DURING_OUTAGE)) {
      String victim = run.swarm.pick("victim of the outage", "n1", "n2", "n3", "all");
      var victims = victim.equals("all") ? run.sim.nodes() : List.of(run.sim.node(victim));
      victims.forEach(SimulatedNode::crash);
      victims.forEach(SimulatedNode::restart);
    }
    run.traffic.pause();
    run.sim.runFor(length.minus(withTraffic));
    run.downstream.isDown = false;
  }

  private void poisonItems() {
    var kinds =
        Stream.of(Poison.values())
            .filter(it -> run.choices.enables(it, 0.5))
            .toArray(Poison[]::new);
    Poison kind = kinds.length == 0 ? Poison.EXCEPTION : run.swarm.pick("poison", kinds);

    run.downstream.poison(
        kind, Stream.of(Site.values()).filter(it -> run.choices.enables(it, 0.5)).toList());
    sendRounds();
    if (run.has(Feature.BUSY_POISONED_KEY)) {
      run.downstream
          .poisonedAt(Site.OUTBOX_MAP)
          .or(() -> run.downstream.poisonedAt(Site.OUTBOX_HANDLER))
          .ifPresent(this::keepBusy);
    }
    run.sim.runFor(ofSeconds(20));
    sendRounds();
    if (run.parts.contains(run.receipts)) {
      run.receipts.auditWithPoison();
    }
    if (run.downstream.poisonedAt(Site.VIEW).isPresent()) {
      run.reports.auditWithPoison();
    }
    if (run.downstream.poisonedAt(Site.JOB).isPresent() && kind.compareTo(Poison.NULL) < 0) {
      run.jobs.require(
          Promise.PROBLEMS_ARE_VISIBLE,
          run.sim.log().stream()
              .anyMatch(it -> it.contains("labels") && it.contains(Downstream.ROOT_CAUSE)),
          "the log lacks the cause of the failure");
    }
    run.downstream.fixPoison();
  }

  private void sendRounds() {
    for (int i = 0; i < 5; i++) {
      run.traffic.round();
      run.sim.runFor(ofSeconds(1));
    }
  }

  private void keepBusy(long poisoned) {
    LongStream.generate(run.traffic::nextId)
        .filter(id -> Accounts.customer(id).equals(Accounts.customer(poisoned)))
        .limit(1000)
        .forEach(
            id -> {
              run.traffic.send(run.accounts, id);
              run.sim.runFor(ofMillis(10));
            });
  }

  /** A queue's workers are not deployed, so it fills up. The operator then raises the limit. */
  private void fullQueue() {
    int bytes = Settings.LARGE_JOB_BYTES;
    long accepted =
        IntStream.range(0, 64).takeWhile(i -> run.jobs.accepts("exports", bytes)).count();
    run.jobs.require(
        Promise.LIMIT_IS_KEPT, accepted <= 20, "%d large jobs were accepted", accepted);
    run.jobs.require(
        Promise.GOOD_WORK_SUCCEEDS,
        run.jobs.accepts("imports", bytes),
        "a full queue blocks an empty one");
    run.operator.rollOut(
        node ->
            node.configure("troupe.coordination.max-bytes = " + 10 * Settings.SMALL_POOL_BYTES));
    run.sim.runFor(ofSeconds(1)); // The leader polls the voters once per election timeout.
    run.jobs.require(
        Promise.PROCEDURES_WORK,
        run.jobs.accepts("exports", bytes),
        "raising max-bytes on all nodes had no effect");
    List.of("exports", "imports").forEach(run.jobs::discardAll);
  }

  private void environmentFaults() {
    var nemesis = new Nemesis(enabled(Fault.class), ofSeconds(30), ofSeconds(8), ofMinutes(1), 1);
    run.sim.nemesis(nemesis, enabled(EnvironmentFault.class)).runUntilFaultsEnd();
    // The manual's remedy for a node that does not start on its damaged disk.
    for (NodeId id : run.sim.damagedNodes()) {
      var node = run.sim.node(id.name());
      node.kill();
      node.restart();
      if (run.sim.runUntil(ofSeconds(20), () -> !node.isUp())) {
        run.operator.restartEmpty(List.of(node));
      }
    }
  }

  private <E extends Enum<E>> Set<E> enabled(Class<E> kinds) {
    var enabled = EnumSet.allOf(kinds);
    enabled.removeIf(it -> !run.choices.enables(it, 0.2));
    return enabled;
  }
}
