package com.example.market;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.LeaderLease;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.HeldLock;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.coordination.extension.KeyValues;
import dev.troupe.coordination.ratelimit.RateLimiter;
import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.Replication;
import dev.troupe.resilience.Resilience;
import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.cqrs.ViewBuilder;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.OutboxBuilder;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs what the few seeds of the sweep may not choose. */
@ExtendWith(SilentLog.class)
@Tag("slow")
@Tag("sweep")
class MarketTest {
  private static final List<Class<?>> EXTENSIONS =
      List.of(
          Consensus.class,
          RecordMachine.class,
          LeaderLease.class,
          CoordinationService.class,
          HeldLock.class,
          KeyValues.class,
          JobQueue.class,
          RateLimiter.class,
          Transactions.class,
          Sagas.class,
          SagaParticipant.class,
          SagaParticipant.Builder.class,
          OutboxBuilder.class,
          Outbox.class,
          ViewBuilder.class,
          ReadModel.class,
          Replication.class,
          ReplicatedStore.class,
          Resilience.class,
          JournalAdmin.class);

  private static void check(long seed, Enum<?>... features) {
    Run.check(Choices.of(seed, List.of(features)));
  }

  @Test
  void marketCallsEveryMethodOfEveryExtension() {
    var called =
        new ClassFileImporter()
            .importPackagesOf(Run.class).stream()
                .flatMap(it -> it.getCodeUnitAccessesFromSelf().stream())
                .map(it -> it.getTarget().getFullName())
                .toList();
    var methods =
        new ClassFileImporter()
            .importClasses(EXTENSIONS).stream()
                .flatMap(it -> it.getMethods().stream())
                .filter(
                    it ->
                        it.getModifiers().contains(JavaModifier.PUBLIC)
                            && !it.getModifiers().contains(JavaModifier.STATIC))
                .map(it -> it.getFullName())
                .toList();

    assertThat(methods).hasSizeGreaterThan(70);
    assertThat(Part.missing(methods, called)).isEmpty();
  }

  @SimulationTest(
      seeds = 1,
      mustReach = {"kill", "saga"})
  void promisesHoldAfterAKill(long seed) {
    check(seed, ClusterStage.KILL);
  }

  @SimulationTest(seeds = 1, also = 3)
  void promisesHoldThroughDeploysAndRollbacks(long seed) {
    if (seed == 3) {
      assertThat(Choices.releases(Swarm.of(seed))).as("the deployed releases").contains(3);
    }
    check(
        seed,
        Feature.DEPLOYS,
        Feature.ADDED_AND_REMOVED_DATA_FIELD,
        Feature.NEW_JOB_QUEUE,
        Feature.WORKERS,
        Feature.NEW_LEADER_JOB,
        Feature.NEW_VIEW_VERSION);
  }

  @SimulationTest(seeds = 1)
  void promisesHoldThroughTheProceduresOfTheManual(long seed) {
    check(
        seed,
        Feature.MAINTENANCE,
        Feature.MISTAKE_RESTORES_INTO_LIVE_JOURNAL,
        Feature.REPLACED_VOTER,
        Feature.MORE_GROUPS,
        Feature.DAMAGED_LOG,
        Feature.LOST_QUORUM,
        Feature.RESTORE);
  }

  @SimulationTest(seeds = 1)
  void heapAndDiskDoNotGrowWithAge(long seed) {
    check(seed, Feature.AGING);
  }

  @ParameterizedTest
  @EnumSource(names = {"CHECKED_EXCEPTION", "ERROR", "STACK_OVERFLOW"})
  void callbackThatThrowsCostsOnlyItsItem(Downstream.Poison kind) {
    check(
        1,
        Stream.concat(Stream.of(Feature.POISON_ITEMS, kind), Stream.of(Downstream.Site.values()))
            .toArray(Enum<?>[]::new));
  }
}
