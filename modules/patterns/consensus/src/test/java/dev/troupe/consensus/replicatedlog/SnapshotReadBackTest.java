package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.CborForm;
import dev.troupe.consensus.state.ReplicatedState;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.consensus.state.Step;
import dev.troupe.consensus.state.TypedMachine;
import dev.troupe.core.Bytes;
import dev.troupe.core.trace.Trace;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** A snapshot replaces the log only if it can be read. */
class SnapshotReadBackTest {

  record Add() implements Ask.Change<Total> {}

  record Total(int count) {}

  /** A state that stays as it is. */
  interface Fixed<S extends ReplicatedState<S>> extends ReplicatedState<S> {
    @Override
    default Step<S> apply(Ask.Change<?> change, long moment) {
      throw new UnsupportedOperationException();
    }

    @Override
    default Optional<?> answer(Ask<?> question) {
      return Optional.empty();
    }
  }

  record Keys(PSortedMap<String, Integer> values) implements Fixed<Keys> {}

  record Forgetful(int kept, @JsonIgnore int lost) implements Fixed<Forgetful> {}

  /** Its null field is written, and rejected when it is read. */
  record Unreadable(int count, String missing) implements ReplicatedState<Unreadable> {
    @Override
    public Step<Unreadable> apply(Ask.Change<?> change, long moment) {
      return Step.of(new Unreadable(count + 1, null), new Total(count + 1));
    }

    @Override
    public Optional<?> answer(Ask<?> question) {
      return Optional.empty();
    }
  }

  private static <S extends ReplicatedState<S>> CborForm<S> form(S state) {
    return new CborForm<>(state.getClass(), SnapshotReadBackTest.class);
  }

  private static <S extends ReplicatedState<S>> StateMachine machine(S state) {
    return new TypedMachine<>(new StateGroup<>("test", state, form(state)), Trace.none());
  }

  private static Bytes snapshot(StateMachine user) {
    return new Machine(user, Settings.small("").clients()).image().get();
  }

  @Test
  void collidingAndLongKeysAreRestored() {
    PSortedMap<String, Integer> values = TreePMap.empty();
    for (int i = 0; i < 10_000; i++) {
      values =
          values.plus("app/settings/%03d/%03d/%03d".formatted(i / 900, i / 30 % 30, i % 30), i);
    }
    for (int length : new int[] {0, 23, 24, 256, 3_996, 8_001, 50_001}) {
      values = values.plus("k".repeat(length), 1).plus("a" + "😀".repeat(length), 2);
    }
    byte[] written = machine(new Keys(values)).snapshot();
    var restored = machine(new Keys(TreePMap.empty()));
    restored.restore(written);
    assertThat(new Bytes(restored.snapshot())).isEqualTo(new Bytes(written));
  }

  @Test
  void stateThatReadsBackDifferentFailsAnAssertion() {
    assertThat(snapshot(machine(new Forgetful(1, 0))).length()).isPositive();
    assertThatThrownBy(() -> snapshot(machine(new Forgetful(1, 2))))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("reads back as a different state");
  }

  @Test
  void logIsKeptWhenTheSnapshotCannotBeRead() {
    var empty = new Unreadable(0, "");
    var add = new Bytes(form(empty).bytes(new Add()));
    var settings = Settings.small("voters = [n1]");
    try (var sim =
        Simulation.seeded(1)
            .nodes(1, node -> Replicator.create(node, "test", () -> machine(empty), settings))
            .start()) {
      for (int count = 1; count <= 31; count++) {
        if (count == 31) {
          sim.node("n1").crash();
          sim.node("n1").restart();
        }
        var applied =
            new Desk(sim)
                .insist(
                    Applied.class,
                    Duration.ofSeconds(5),
                    to -> new Propose(Propose.NO_SESSION, 1, add, to));
        assertThat(form(empty).message(applied.result().array())).isEqualTo(new Total(count));
      }
      assertThat(new Desk(sim).status("n1").orElseThrow().snapshot()).isZero();
    }
  }
}
