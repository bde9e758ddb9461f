package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonToken;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.GroupProbe;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.consensus.replicatedlog.Settings;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.CborForm;
import dev.troupe.consensus.state.ReplicatedState;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.consensus.state.Step;
import dev.troupe.consensus.state.TypedMachine;
import dev.troupe.core.Bytes;
import dev.troupe.core.Cbor;
import dev.troupe.core.trace.Trace;
import dev.troupe.simulation.Simulation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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
    for (int level = FeatureLevel.INITIAL; level <= FeatureLevel.NEWEST; level++) {
      var restored = machine(new Keys(TreePMap.empty()));
      restored.restore(snapshot(new Keys(values), level));
      assertThat(restored.snapshot()).isEqualTo(machine(new Keys(values)).snapshot());
    }
  }

  private static <S extends ReplicatedState<S>> byte[] snapshot(S state, int level) {
    var machine = machine(state);
    machine.featureLevelIs(level);
    return machine.snapshot();
  }

  private static List<String> fieldNames(byte[] snapshot) throws IOException {
    var names = new ArrayList<String>();
    try (var parser = Cbor.factory().createParser(snapshot, 1, snapshot.length - 1)) {
      while (parser.nextToken() != null) {
        if (parser.hasToken(JsonToken.FIELD_NAME)) {
          names.add(parser.currentName());
        }
      }
    }
    return names;
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
  @JsonSubTypes(@JsonSubTypes.Type(value = Leaf.class, name = "leaf"))
  sealed interface Shape {}

  record Leaf(SortedMap<String, Optional<Long>> sizes) implements Shape {}

  record Nested(PSortedMap<Long, PSortedMap<String, Shape>> shapes) implements Fixed<Nested> {}

  @Test
  void keysAreFieldNamesOnlyWhileOlderMembersMustReadThem() throws IOException {
    var leaf =
        new Leaf(new TreeMap<>(Map.of("inner", Optional.of(1L), "none", Optional.<Long>empty())));
    var state =
        new Nested(TreePMap.singleton(7L, TreePMap.<String, Shape>singleton("outer", leaf)));
    assertThat(fieldNames(snapshot(state, FeatureLevel.LEVEL_1))).contains("outer", "inner");
    byte[] written = snapshot(state, FeatureLevel.LEVEL_2);
    assertThat(fieldNames(written)).containsExactly("shapes", "7", "is", "sizes");
    assertThat(form(state).read(new ByteArrayInputStream(written), state)).isEqualTo(state);
  }

  /** Its snapshots have a byte that it cannot read. */
  private static final class Raw implements StateMachine {
    @Override
    public byte[] apply(long index, byte[] command) {
      return command;
    }

    @Override
    public byte[] query(byte[] query) {
      return query;
    }

    @Override
    public byte[] snapshot() {
      return new byte[] {9};
    }

    @Override
    public void restore(byte[] snapshot) {
      throw new IllegalArgumentException("unknown format " + snapshot[0]);
    }

    @Override
    public Optional<StateMachine> emptyCopy() {
      return Optional.of(new Raw());
    }
  }

  @Test
  void snapshotOfARawStateMachineIsRestoredIntoItsCopy() {
    assertThatThrownBy(() -> snapshot(new Raw())).hasMessage("unknown format 9");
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
            new GroupProbe(sim)
                .retryUntil(
                    Applied.class,
                    Duration.ofSeconds(5),
                    to -> new Propose(Propose.NO_SESSION, 1, add, to));
        assertThat(form(empty).message(applied.result().array())).isEqualTo(new Total(count));
      }
      assertThat(new GroupProbe(sim).status("n1").orElseThrow().snapshot()).isZero();
    }
  }
}
