package dev.troupe.simulation.cluster;

import static dev.troupe.simulation.ClusterStage.FAILOVER;
import static dev.troupe.simulation.ClusterStage.PARTITION;
import static dev.troupe.simulation.ClusterStage.PAUSE;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.Release;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationFailure;
import dev.troupe.simulation.Sweep;
import dev.troupe.simulation.example.bank.Bank;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.singleton.ClusterSingletonManager$Internal$HandOverToMe$;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.ClusterSingletonSettings;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.FiniteDuration;

/** Each defective application fails with its cause and remedy, and passes once that is applied. */
@Tag("slow")
class ClusterCheckTest {
  private static final String FORMATION = "troupe.cluster.formation = on";
  private static final String WATCHDOG = "troupe.cluster.watchdog = on";
  private static final String SOUND =
      FORMATION
          + ", troupe.voters = [n1, n2, n3], pekko.cluster.min-nr-of-members = 2, "
          + WATCHDOG;

  private static ClusterCheck check(Supplier<Behavior<?>> guardian, ClusterStage... stages) {
    var check = ClusterCheck.of(node -> guardian.get()).config(Bank.SETTINGS);
    Stream.of(ClusterStage.values())
        .filter(it -> !List.of(stages).contains(it))
        .forEach(check::without);
    return check;
  }

  private static ClusterCheck bank(ClusterStage... stages) {
    return check(Bank::guardian, stages).workload(List.of("a1", "a2", "a3"), Bank::deposit);
  }

  private static void assertFails(ClusterCheck check, String... parts) {
    assertThatThrownBy(() -> Sweep.seeds(1, 5).run(check::run))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContainingAll(parts);
  }

  @SimulationTest(
      seeds = 3,
      mustReach = {
        "kill",
        "crash",
        "pause",
        "update-in-place",
        "add",
        "lost-volume",
        "ended",
        "MIXED_FAULTS"
      })
  void soundApplicationPassesEveryStage(long seed) {
    bank(ClusterStage.values()).config(SOUND).run(seed);
  }

  @Test
  void clusterThatNeverFormsFails() {
    assertFails(
        bank().config("pekko.cluster.seed-nodes = []"),
        "the cluster never formed",
        "n1 has joined no cluster");
  }

  @Test
  void workloadThatNeverSucceedsFails() {
    assertFails(
        bank().workload(List.of("a1"), (system, id) -> failedStage(new IOException("refused"))),
        "the workload never succeeded",
        "[a1]",
        "refused");
  }

  @Test
  void missingDowningProviderIsNamed() {
    assertFails(
        check(Behaviors::empty, FAILOVER).config("pekko.cluster.downing-provider-class = \"\""),
        "did not take over",
        "Set pekko.cluster.downing-provider-class");
  }

  @Test
  void minimumOfAllMembersIsNamed() {
    assertFails(
        bank(FAILOVER).config("pekko.cluster.role.bank.min-nr-of-members = 3"),
        "did not take over",
        "role.bank.min-nr-of-members is 3");
  }

  @Test
  void secondClusterThatIsTooSmallToStartIsNamed() {
    assertFails(
        bank(PARTITION).config("pekko.cluster.min-nr-of-members = 2"),
        "n1 sees [n1 Joining]",
        FORMATION);
  }

  @Test
  void downingProviderThatKeepsBothSidesIsNamed() {
    assertFails(
        bank(PARTITION)
            .config(
                "pekko.cluster.downing-provider-class = \"%s\""
                    .formatted(AutoDowning.class.getName())),
        "is broken",
        "was removed, but has not stopped");
  }

  /** Downs every unreachable member, on both sides of a partition. */
  public static final class AutoDowning extends org.apache.pekko.cluster.DowningProvider {
    public AutoDowning(org.apache.pekko.actor.ActorSystem system) {
      Runnable down =
          () -> {
            var cluster = org.apache.pekko.cluster.Cluster.get(system);
            cluster.state().getUnreachable().forEach(it -> cluster.down(it.address()));
          };
      system
          .scheduler()
          .scheduleWithFixedDelay(ofSeconds(10), ofSeconds(10), down, system.dispatcher());
    }

    @Override
    public FiniteDuration downRemovalMargin() {
      return scala.concurrent.duration.Duration.Zero();
    }

    @Override
    public scala.Option<org.apache.pekko.actor.Props> downingActorProps() {
      return scala.Option.empty();
    }
  }

  private static ClusterCheck after(Consumer<ActorSystem<?>> accident) {
    return check(Bank::guardian)
        .stage(
            "ACCIDENT",
            sim -> {
              sim.node("n1").call("accident", accident);
              sim.runFor(ofSeconds(1));
            });
  }

  @Test
  void abandonedCoordinatorNeedsTheWatchdog() {
    var check =
        after(
            system ->
                Adapter.toClassic(system)
                    .actorSelection("/system/sharding/accountCoordinator")
                    .tell(ClusterSingletonManager$Internal$HandOverToMe$.MODULE$, null));
    assertFails(check, "accountCoordinator runs nowhere", WATCHDOG);
    check.config(SOUND).run(1);
  }

  @Test
  void stoppedReplicatorNeedsTheWatchdog() {
    var check =
        after(system -> Adapter.toClassic(system).stop(DistributedData.get(system).replicator()));
    assertFails(check, "Distributed Data has stopped on n1", WATCHDOG);
    check.config(SOUND).run(1);
  }

  @Test
  void effectOfAPausedSingletonNeedsAFencingToken() {
    var check = bank(PAUSE).config(SOUND).onStart(ClusterCheckTest::forbidOverlap);
    assertFails(check, "no overlap", "fencing token");
  }

  @Test
  void failureThatOnlyCoincidesWithARemovedMemberGetsNoAdvice() {
    var steps = new AtomicInteger();
    var check =
        bank(PAUSE)
            .config(SOUND)
            .onStart(
                sim -> {
                  steps.set(0);
                  sim.always(
                      "no deposit is lost",
                      () ->
                          sim.cluster().singleton("accountCoordinator").size() <= 1
                              || steps.incrementAndGet() < 3);
                });
    assertThatThrownBy(() -> Sweep.seeds(1, 5).run(check::run))
        .hasMessageContaining("no deposit is lost")
        .hasMessageNotContaining("Remedy");
  }

  private static ClusterCheck restartingTheOldest(Duration pause) {
    return bank()
        .config(SOUND)
        .onStart(ClusterCheckTest::forbidOverlap)
        .stage(
            "ROLLOUT",
            sim -> {
              for (int i = 0; i < 3; i++) {
                var oldest = sim.cluster().singleton("accountCoordinator").getFirst();
                oldest.stop();
                sim.eventually(ofMinutes(1), "it exits", () -> !oldest.isUp());
                sim.eventually(ofMinutes(1), "it rejoins", sim.cluster()::isWhole).runFor(pause);
              }
            });
  }

  private static void forbidOverlap(Simulation sim) {
    sim.always("no overlap", () -> sim.cluster().singleton("accountCoordinator").size() <= 1);
  }

  @Test
  void rolloutWithinTheRemovalMarginSkipsAHandover() {
    assertFails(restartingTheOldest(Duration.ZERO), "no overlap", "minReadySeconds");
    Sweep.seeds(1, 5).run(restartingTheOldest(ofSeconds(20))::run);
  }

  @Test
  void nodeThatKeepsExitingFails() {
    IntFunction<ClusterCheck> exitingAfter =
        seconds ->
            check(
                () ->
                    Behaviors.<String>withTimers(
                        timers -> {
                          timers.startSingleTimer("exit", ofSeconds(seconds));
                          return Behaviors.receiveMessage(exit -> Behaviors.stopped());
                        }));
    assertFails(exitingAfter.apply(1), "restart loop");
    assertFails(exitingAfter.apply(30), "exits without any fault");
  }

  @Test
  void persistenceIdThatEveryNodeWritesFails() {
    assertFails(
        check(
            () ->
                Behaviors.setup(
                    context -> {
                      context.spawn(new Writer(), "writer").tell("event");
                      return Behaviors.empty();
                    })),
        "'one writer per id' is broken",
        "[shared]");
  }

  private static final class Writer extends EventSourcedBehavior<String, String, String> {
    Writer() {
      super(PersistenceId.ofUniqueId("shared"));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, event) -> Effect().persist(event);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> event;
    }
  }

  @Test
  void singletonWhoseRolesDifferBetweenReleasesRunsTwice() {
    Function<String, Release> withRole =
        role ->
            Release.of(role.length() + ".0.0", node -> withSingleton(Behaviors.empty(), role))
                .withSettings("pekko.cluster.roles = [%s]".formatted(role));
    assertFails(
        ClusterCheck.of(withRole.apply("billing"))
            .previousRelease(withRole.apply("bank"))
            .config(Bank.SETTINGS),
        "'one singleton' is broken: biller runs on");
  }

  @Test
  void singletonMayStopByItself() {
    var audits = new ArrayList<List<SimulatedNode>>();
    check(
            () ->
                Behaviors.setup(
                    context -> {
                      ClusterSingleton.get(context.getSystem())
                          .init(
                              SingletonActor.of(
                                  Behaviors.setup(it -> Behaviors.stopped()), "migration"));
                      return Behaviors.empty();
                    }),
            FAILOVER)
        .afterEachStage(sim -> audits.add(sim.cluster().singleton("migration")))
        .run(1);
    assertThat(audits).containsExactly(List.of(), List.of());
  }

  private static Behavior<Void> withSingleton(Behavior<String> actor, String role) {
    return Behaviors.setup(
        context -> {
          var settings = ClusterSingletonSettings.create(context.getSystem()).withRole(role);
          ClusterSingleton.get(context.getSystem())
              .init(SingletonActor.of(actor, "biller").withSettings(settings));
          return Behaviors.empty();
        });
  }

  @Test
  void singletonWithAMisspelledRoleFails() {
    assertFails(
        check(() -> withSingleton(Behaviors.empty(), "bnak")),
        "biller runs nowhere",
        "Give that role");
  }

  @Test
  void failedAssertionOnAReplyFailsTheRun() {
    assertFails(
        bank()
            .workload(
                List.of("a1"),
                (system, id) ->
                    Bank.deposit(system, id)
                        .thenAccept(it -> assertThat(it.cents()).isNotEqualTo(7))),
        "the workload's assertions");
  }

  @Test
  void addedNodesHaveTheRolesOfTheirTemplate() {
    var roles = new ArrayList<List<String>>();
    check(
            () ->
                Behaviors.setup(
                    context -> {
                      roles.add(
                          context
                              .getSystem()
                              .settings()
                              .config()
                              .getStringList("pekko.cluster.roles"));
                      return Behaviors.empty();
                    }),
            ClusterStage.SCALING)
        .customize(world -> world.roles("n3", "web"))
        .run(1);
    assertThat(roles.subList(3, roles.size())).containsOnly(List.of("web"));
  }
}
