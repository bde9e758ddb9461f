package dev.troupe.starter;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.FencingToken;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.disk.DiskImage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No fencing token or job id is issued again after a start from older copies of all disks. */
@Tag("slow")
@Tag("sweep")
class ForgottenTokensTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** What a resource outside the cluster has seen, by the kind of token. */
  private final Map<String, List<Long>> seen = new TreeMap<>();

  private final List<String> leaders = new ArrayList<>(List.of("leader"));
  private Simulation sim;

  private final class Entity extends EventSourcedBehavior<String, String, String> {
    private final ActorContext<String> context;

    Entity(ActorContext<String> context) {
      super(PersistenceId.ofUniqueId("entity"));
      this.context = context;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) -> Effect().none();
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> event;
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(
              RecoveryCompleted.instance(),
              state -> see("entity", FencingToken.of(context, persistenceId())))
          .build();
    }
  }

  private Behavior<Void> see(String kind, long token) {
    seen.computeIfAbsent(kind, any -> new ArrayList<>()).add(token);
    return Behaviors.empty();
  }

  private Behavior<String> application(String node, ActorContext<String> context) {
    ActorSystem<?> system = context.getSystem();
    leaders.forEach(name -> runOnLeader(system, name));
    var coordination = CoordinationService.get(system);
    coordination.runWhileLocked("lock", it -> see("lock", it.token()));
    var jobs = coordination.jobQueue("jobs", String.class);
    if (!node.equals("n1")) {
      return Behaviors.empty();
    }
    Patterns.retry(() -> jobs.enqueue("job"), 10, ofSeconds(1), system)
        .thenAccept(id -> see("job", id));
    return new Entity(context);
  }

  private void start(String settings) {
    start(1, settings);
  }

  private void start(int nodes, String settings) {
    sim =
        Simulation.seeded(1)
            .config(
                "include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1]\n" + settings)
            .nodes(
                nodes,
                node -> Behaviors.<String>setup(context -> application(node.id().name(), context)))
            .start();
    awaitNewTokens();
  }

  @AfterEach
  void close() {
    sim.close();
  }

  private SimulatedNode node() {
    return sim.node("n1");
  }

  private void restartFrom(DiskImage disk) {
    node().crash();
    node().disk().restore(disk);
    node().restart();
    awaitNewTokens();
  }

  private void restart() {
    restartFrom(node().disk().backup());
  }

  private static String backupsTo(Path folder) {
    return "troupe.cluster-journal.backup.folder = \"%s\"".formatted(folder);
  }

  private void restore(Path backup) {
    sim.runFor(ofSeconds(25));
    node().crash();
    node().disk().replace();
    node()
        .configure(
            "troupe.cluster-journal { restore-from = \"%s\", backup.folder = \"\" }"
                .formatted(backup));
    node().restart();
    awaitNewTokens();
    node().configure("troupe.cluster-journal.restore-from = \"\"");
  }

  /** That lifts the token of its group alone. */
  private void startJobWhileTheClockIsTenYearsAhead() {
    node().clocks().jump(ofDays(3650));
    node().call("start", system -> runOnLeader(system, "late"));
    sim.runFor(ofSeconds(5));
    node().clocks().jump(ofDays(-3650));
    leaders.add("late");
  }

  private void runOnLeader(ActorSystem<?> system, String name) {
    Consensus.get(system).runOnLeader(name, it -> see(name, it.token()));
  }

  private void awaitNewTokens() {
    awaitNewTokens(() -> {});
  }

  private void awaitNewTokens(Runnable cause) {
    var kinds = new ArrayList<>(leaders);
    kinds.addAll(List.of("lock", "job", "entity"));
    var counts = new TreeMap<String, Integer>();
    kinds.forEach(it -> counts.put(it, seen.getOrDefault(it, List.of()).size()));
    cause.run();
    sim.runUntil(
        TIMEOUT,
        () ->
            kinds.stream()
                .allMatch(it -> seen.getOrDefault(it, List.of()).size() > counts.get(it)));
    counts.forEach(
        (kind, count) ->
            assertThat(seen.get(kind))
                .as(kind)
                .hasSizeGreaterThan(count)
                .isSorted()
                .doesNotHaveDuplicates());
  }

  @Test
  void firstTokensAfterARollbackAreTheHighestEvenWithoutABackup() {
    start("");
    assertThat(seen.get("job")).as("in a new cluster").containsExactly(1L);
    DiskImage old = node().disk().backup();
    leaders.add("leader-of-the-next-release");
    restart();
    restartFrom(old);
    restartFrom(old);
  }

  @Test
  void snapshotsFromBeforeTheUpgradeRepeatNoTokenIfOneVoterStartsLater() {
    start(3, "troupe { voters = [n1, n2, n3], replicated-log.max-feature-level = 3 }");
    var old = new TreeMap<String, DiskImage>();
    sim.nodes().forEach(it -> old.put(it.id().name(), it.disk().backup()));
    sim.nodes().forEach(it -> it.configure("troupe.replicated-log.max-feature-level = 4"));
    for (int rollback = 0; rollback < 2; rollback++) {
      sim.nodes().forEach(SimulatedNode::crash);
      old.forEach((name, image) -> sim.node(name).disk().restore(image));
      awaitNewTokens(
          () -> {
            sim.node("n1").restart();
            sim.node("n2").restart();
            sim.runFor(ofSeconds(15));
            sim.node("n3").restart();
          });
    }
  }

  @Test
  void replacedClusterThatReturnsStaysFenced(@TempDir Path backup) {
    start(backupsTo(backup));
    DiskImage replaced = node().disk().backup();
    restore(backup);
    var restored = new TreeMap<>(seen);
    seen.clear();

    node().clocks().jump(ofDays(365));
    restartFrom(replaced);
    seen.forEach(
        (kind, own) -> assertThat(own.getLast()).as(kind).isLessThan(restored.get(kind).getLast()));
  }

  @Test
  void restoredClusterSurvivesARollbackAndAClockThatWasAhead(
      @TempDir Path first, @TempDir Path second) {
    start(backupsTo(first));
    restore(first);
    DiskImage old = node().disk().backup();
    restart();
    restartFrom(old);

    node().clocks().jump(ofDays(365));
    restart();
    node().clocks().jump(ofDays(-365));
    node().configure(backupsTo(second));
    restart();
    startJobWhileTheClockIsTenYearsAhead();
    restore(second);

    old = node().disk().backup();
    restart();
    restartFrom(old);
  }
}
