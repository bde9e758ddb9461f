package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.settings.Keys;
import dev.troupe.transactions.placement.Partitions;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.SagaHost;
import dev.troupe.transactions.saga.ShardSurvey;
import dev.troupe.transactions.saga.StepCalls;
import dev.troupe.transactions.saga.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The context of an orchestrator that can move between nodes. It has a logical name, under which it
 * finds the extension's participants. Others are found as {@code troupe.saga.owners} says.
 */
record SagaOwner(
    NodeContext node,
    NodeId id,
    Placement placement,
    Partitions partitions,
    StepCalls calls,
    FailureReporter failures,
    Duration finishedTtl,
    Duration crowdedTtl,
    int maxFailing,
    int maxResident,
    VersionCheck check,
    SagaGauges gauges)
    implements Delegated, Discovery, SagaHost {

  private static final int MAX_RESIDENT = 100_000_000;

  static SagaOwner of(
      Placement placement,
      Partitions partitions,
      StepCalls calls,
      String definition,
      VersionCheck check) {
    var system = placement.system();
    var keys = new Keys(system.settings().config());
    var failures = FailureReporter.of(system, FailureReporter.Kind.SAGA, definition);
    Duration ttl = Timers.bounded(keys.idempotencyTtl("troupe.saga.finished-ttl", Duration.ZERO));
    boolean isChosen =
        keys.isSet("troupe.saga.finished-ttl") || keys.isSet("troupe.idempotency-ttl");
    return new SagaOwner(
        Troupe.get(system).node(),
        new NodeId("saga-" + definition),
        placement,
        partitions,
        calls,
        failures,
        ttl,
        isChosen ? ttl : Keys.EARLIER_IDEMPOTENCY_TTL,
        keys.integer("troupe.saga.max-failing", 0, 1_000_000),
        keys.integer("troupe.saga.max-resident-sagas", 2, MAX_RESIDENT),
        check,
        new SagaGauges(failures));
  }

  @Override
  public SagaHost withLimitsOf(int shards) {
    return new SagaOwner(
        node,
        id,
        placement,
        partitions,
        calls,
        failures,
        finishedTtl,
        crowdedTtl,
        shards * maxFailing,
        Math.clamp((long) shards * maxResident, 2, MAX_RESIDENT),
        check,
        gauges);
  }

  @Override
  public Discovery discovery() {
    return this;
  }

  @Override
  public <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor) {
    // Clients reach the orchestrator through the placement.
  }

  @Override
  public <M> Peers<M> peers(ProtocolKey<M> protocol) {
    Peers<M> others = node.discovery().peers(protocol);
    return new Peers<>() {
      @Override
      public Optional<ActorRef<M>> find(NodeId owner) {
        return owner.equals(id) ? placement.find(protocol.name()) : others.find(owner);
      }

      @Override
      public void tell(NodeId owner, M message) {
        if (owner.equals(id)) {
          Peers.super.tell(owner, message);
        } else {
          others.tell(owner, message);
        }
      }
    };
  }

  @Override
  public boolean isKey(RequestKey saga) {
    return saga.sequence() == 1 && saga.client().startsWith(failures.name() + ":");
  }

  @Override
  public boolean isRefused() {
    return check.isRefused();
  }

  @Override
  public List<Integer> runnableVersions() {
    return check.runnableVersions();
  }

  @Override
  public void versions(int shard, List<ShardSurvey.Version> counts, long storedStranded) {
    gauges.versions(shard, counts, storedStranded);
  }

  @Override
  public void deadLetters(int shard, long count) {
    gauges.deadLetters(shard, count);
  }
}
