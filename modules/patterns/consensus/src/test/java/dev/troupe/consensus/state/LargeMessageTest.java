package dev.troupe.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.Trace;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** A request or a reply that is too large is rejected at once, with the name of the limit. */
class LargeMessageTest {

  private static final String KILOBYTE = "x".repeat(1_000);

  /** Adds to the count, and replies with that many kilobytes. */
  record Add(int amount, int kilobytes, String padding) implements Change<Result> {}

  /** Its reply has half a surrogate pair. */
  record Abbreviate(String text) implements Change<Result> {}

  record Get(int kilobytes) implements Ask<Result> {}

  record Watch(int kilobytes) implements Awaited<Result> {
    @Override
    public String topic() {
      return "count";
    }
  }

  record Result(int count, List<String> padding) {}

  record Counter(int count) implements ReplicatedState<Counter> {
    @Override
    public Step<Counter> apply(Change<?> change, long moment) {
      if (change instanceof Abbreviate(String text)) {
        return Step.of(new Counter(count + 1), new Result(count, List.of(text.substring(0, 1))));
      }
      var add = (Add) change;
      var next = add.amount() == 0 ? this : new Counter(count + add.amount());
      return Step.of(next, next.result(add.kilobytes()));
    }

    @Override
    public Optional<?> answer(Ask<?> query) {
      return Optional.of(
          result(query instanceof Get get ? get.kilobytes() : ((Watch) query).kilobytes()));
    }

    private Result result(int kilobytes) {
      return new Result(count, Collections.nCopies(kilobytes, KILOBYTE));
    }
  }

  private static final StateGroup<Counter> GROUP =
      new StateGroup<>(
          "counter", new Counter(0), new CborForm<>(Counter.class, LargeMessageTest.class));

  private Outcome<Result> outcome;

  /** The second node is a client without a member. */
  private Behavior<Ask<Result>> guardian(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var settings =
              ReplicatedLogSettings.from(context.getSystem().settings().config(), "counter");
          var client =
              context.spawn(GROUP.create(node, settings, node.id().name().equals("n1")), "client");
          context.watch(client);
          return Behaviors.receiveMessage(
              ask -> {
                StateGroup.ask(context.getSystem(), client, ask, Duration.ofSeconds(20))
                    .thenAccept(it -> outcome = it);
                return Behaviors.same();
              });
        });
  }

  private Outcome<Result> ask(Simulation sim, String node, Ask<Result> ask) {
    outcome = null;
    sim.node(node).tell(ask);
    sim.eventually(Duration.ofSeconds(1), "a prompt reply", () -> outcome != null);
    return outcome;
  }

  private void assertRejected(Simulation sim, String node, Ask<Result> ask, String limit) {
    assertThat(ask(sim, node, ask))
        .isInstanceOfSatisfying(
            Refused.class, refused -> assertThat(refused.why()).contains(limit));
  }

  @Test
  void oversizedRequestsAndRepliesAreRejectedPromptlyAndChangeNothing() {
    var world = Simulation.seeded(1).config("troupe.replicated-log.voters = [n1]");
    try (var sim = world.nodes(2, this::guardian).start()) {
      sim.runFor(Duration.ofSeconds(3));
      assertRejected(sim, "n2", new Add(1, 0, KILOBYTE.repeat(300)), "maximum-frame-size");
      assertRejected(sim, "n2", new Add(1, 0, KILOBYTE.repeat(200)), "max-command-bytes");
      assertRejected(sim, "n2", new Add(1, 10_000_000, ""), "max-reply-bytes");
      assertRejected(sim, "n2", new Abbreviate("😀"), "cannot be encoded");
      assertRejected(sim, "n2", new Get(300), "maximum-frame-size");
      assertRejected(sim, "n2", new Watch(300), "maximum-frame-size");
      assertRejected(sim, "n1", new Get(10_000_000), "max-read-bytes");
      assertRejected(sim, "n1", new Watch(10_000_000), "max-read-bytes");
      assertRejected(sim, "n1", new Watch(-1), "the query failed");
      assertThat(ask(sim, "n1", new Watch(300))).isInstanceOf(Answered.class);
      assertThat(ask(sim, "n1", new Get(300))).isInstanceOf(Answered.class);
      assertThat(ask(sim, "n2", new Add(1, 257, "")))
          .as("the largest reply fits the frame, and no rejected change was applied")
          .isEqualTo(new Answered<>(new Counter(1).result(257)));
    }
  }

  private static SimulationBuilder withLargeFramesFor(String path, int commandBytes) {
    return Simulation.seeded(1)
        .config(
            """
            troupe.replicated-log { voters = [n1], max-command-bytes = %d }
            pekko.remote.artery.large-message-destinations = ["%s"]
            pekko.remote.artery.advanced.maximum-large-frame-size = 2MiB
            """
                .formatted(commandBytes, path));
  }

  @Test
  void largeFramesOfAnotherActorDoNotLiftTheLimit() {
    try (var sim = withLargeFramesFor("/user/other/*", 1_000).nodes(2, this::guardian).start()) {
      sim.runFor(Duration.ofSeconds(3));
      assertRejected(sim, "n2", new Add(1, 0, KILOBYTE.repeat(300)), "maximum-frame-size");
      assertRejected(sim, "n2", new Get(300), "maximum-frame-size");
    }
  }

  @Test
  void largeFramesApplyToTheActorsThatTheyName() {
    try (var sim =
        withLargeFramesFor("/user/client/**", 400_000)
            .withoutCheck(Check.FRAME_SIZE)
            .nodes(2, this::guardian)
            .start()) {
      sim.runFor(Duration.ofSeconds(3));
      assertThat(ask(sim, "n2", new Add(1, 0, KILOBYTE.repeat(300)))).isInstanceOf(Answered.class);
      assertThat(ask(sim, "n2", new Get(300))).isInstanceOf(Answered.class);
    }
  }

  @Test
  void atTheInitialLevelOnlyAChangeWithoutEffectIsRejectedForItsReply() {
    var machine = new TypedMachine<>(GROUP, Trace.none());
    var form = GROUP.form();
    assertThat(form.message(machine.apply(1, form.bytes(new Add(0, 300, "")))))
        .isInstanceOf(Ask.Refusal.class);
    assertThat(form.message(machine.apply(2, form.bytes(new Add(1, 300, "")))))
        .isEqualTo(new Counter(1).result(300));
  }

  @Test
  void settingThatExceedsTheFrameIsRejectedNamingBothKeys() {
    String key = "max-command-bytes";
    var local =
        ConfigFactory.parseString(
                "troupe.replicated-log { voters = [n1], %s = 262144 }".formatted(key))
            .withFallback(ConfigFactory.load());
    var cluster = ConfigFactory.parseString("pekko.actor.provider = cluster").withFallback(local);
    assertThatThrownBy(() -> ReplicatedLogSettings.from(cluster, "counter"))
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll(key, "maximum-frame-size");
    var larger =
        ConfigFactory.parseString("pekko.remote.artery.advanced.maximum-frame-size = 1MiB")
            .withFallback(cluster);
    assertThat(ReplicatedLogSettings.from(larger, "counter"))
        .isEqualTo(ReplicatedLogSettings.from(local, "counter"));
  }

  @Test
  void exceptionOfTheObserverIsNotReportedAsARejection() {
    var machine =
        new TypedMachine<>(
            GROUP,
            Trace.none(),
            changed -> {
              throw new IllegalArgumentException("observer");
            });
    assertThatThrownBy(() -> machine.apply(1, GROUP.form().bytes(new Add(1, 0, ""))))
        .hasMessage("observer");
  }

  @Test
  void batchesAndChunksAreReducedToFitTheFrame() {
    String settings =
        "pekko.actor.provider = cluster\ntroupe.replicated-log { voters = [n1], batch-bytes = %1$d, snapshot-chunk-bytes = %1$d }";
    var tooLarge = ConfigFactory.parseString(settings.formatted(256 * 1024));
    var largest = ConfigFactory.parseString(settings.formatted(252 * 1024));
    assertThat(ReplicatedLogSettings.from(tooLarge.withFallback(ConfigFactory.load()), "counter"))
        .isEqualTo(
            ReplicatedLogSettings.from(largest.withFallback(ConfigFactory.load()), "counter"));
  }
}
