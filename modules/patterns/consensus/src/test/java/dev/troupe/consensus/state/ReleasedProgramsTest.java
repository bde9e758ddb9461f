package dev.troupe.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.core.trace.Trace;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** State machines that worked before replies were bounded still work. */
class ReleasedProgramsTest {

  record Swap(String value) implements Change<Previous> {}

  record Previous(String value) {}

  record Cell(String value) implements ReplicatedState<Cell> {
    @Override
    public Step<Cell> apply(Change<?> change, long moment) {
      return Step.of(new Cell(((Swap) change).value()), new Previous(value));
    }

    @Override
    public Optional<?> answer(Ask<?> query) {
      return Optional.of(new Previous(value));
    }
  }

  record Join(String name, int replyBytes) implements Change<Previous> {}

  /** Joining again moves a name to the back, which {@code equals} does not notice. */
  record Line(LinkedHashSet<String> names) implements ReplicatedState<Line> {
    @Override
    public Step<Line> apply(Change<?> change, long moment) {
      var join = (Join) change;
      var next = new LinkedHashSet<>(names);
      next.addLast(join.name());
      return Step.of(new Line(next), new Previous("x".repeat(join.replyBytes())));
    }

    @Override
    public Optional<?> answer(Ask<?> query) {
      return Optional.empty();
    }
  }

  private static final StateGroup<Cell> GROUP =
      new StateGroup<>(
          "cell", new Cell(""), new CborForm<>(Cell.class, ReleasedProgramsTest.class));

  private Outcome<Previous> outcome;

  private Simulation start(String settings) {
    return Simulation.seeded(1)
        .config("troupe.replicated-log.voters = [n1, n2, n3]\n" + settings)
        .nodes(
            3,
            node ->
                Behaviors.<Swap>setup(
                    context -> {
                      var log =
                          ReplicatedLogSettings.from(
                              context.getSystem().settings().config(), "cell");
                      var client = context.spawn(GROUP.create(node, log, true), "client");
                      context.watch(client);
                      return Behaviors.receiveMessage(
                          swap -> {
                            StateGroup.ask(
                                    context.getSystem(), client, swap, Duration.ofSeconds(20))
                                .thenAccept(it -> outcome = it);
                            return Behaviors.same();
                          });
                    }))
        .start()
        .runFor(Duration.ofSeconds(3));
  }

  private Outcome<Previous> swap(Simulation sim, String value) {
    outcome = null;
    sim.node("n1").tell(new Swap(value));
    sim.eventually(Duration.ofSeconds(30), "an outcome", () -> outcome != null);
    return outcome;
  }

  @Test
  void groupWithLargeCommandsAllowsLargeReplies() {
    String settings =
        """
        pekko.remote.artery.advanced.maximum-frame-size = 4MiB
        troupe.replicated-log.max-command-bytes = 1048576
        """;
    try (var sim = start(settings)) {
      assertThat(swap(sim, "x".repeat(300_000))).isInstanceOf(Outcome.Answered.class);
      assertThat(swap(sim, "y")).isInstanceOf(Outcome.Answered.class);
    }
  }

  @Test
  void initialLevelAppliesAChangeThatLeavesAnEqualState() {
    var form = new CborForm<Line>(Line.class, ReleasedProgramsTest.class);
    var machine =
        new TypedMachine<>(
            new StateGroup<>("line", new Line(new LinkedHashSet<>()), form), Trace.none());
    machine.apply(1, form.bytes(new Join("a", 0)));
    machine.apply(2, form.bytes(new Join("b", 0)));
    machine.apply(3, form.bytes(new Join("a", 300_000)));
    assertThat(List.copyOf(CborForm.value(Line.class, machine.snapshot()).names()))
        .containsExactly("b", "a");
  }
}
